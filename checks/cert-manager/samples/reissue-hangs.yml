about: an old certificate got another name three hours ago
origin: written
now: '2026-11-22T06:20:00Z'
samples:
  k3s:
    exit: 0
    stdout: |
      {"kind": "List", "items": [
      {"kind": "Certificate", "metadata": {"name": "shop", "namespace": "web", "creationTimestamp": "2026-01-01T00:00:00Z"}, "spec": {"issuerRef": {"name": "ca"}}, "status": {"notBefore": "2026-11-01T00:00:00Z", "notAfter": "2027-01-30T00:00:00Z", "renewalTime": "2026-12-31T00:00:00Z", "conditions": [{"type": "Ready", "status": "False", "reason": "RequestChanged"}, {"type": "Issuing", "status": "True", "lastTransitionTime": "2026-11-22T03:20:00Z"}]}}
      ]}
  admin:
    status: absent
  kubectl:
    status: absent
