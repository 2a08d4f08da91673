about: a certificate that lasts a day is not due for renewal
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  k3s:
    exit: 0
    stdout: |
      {"kind": "List", "items": [
      {"kind": "Certificate", "metadata": {"name": "shop", "namespace": "web", "creationTimestamp": "2026-01-01T00:00:00Z"}, "spec": {"issuerRef": {"name": "ca"}}, "status": {"notBefore": "2026-11-22T00:00:00Z", "notAfter": "2026-11-23T00:00:00Z", "renewalTime": "2026-11-22T16:00:00Z", "conditions": [{"type": "Ready", "status": "True"}]}}
      ]}
  admin:
    status: absent
  kubectl:
    status: absent
