about: expires in two days, in ten days, renewal overdue, renewal failed
origin: written
now: 2026-11-22T03:00:00Z
samples:
  k3s:
    exit: 0
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-10-22T10:00:00Z",
                      "name": "a",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "a.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "a"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2026-10-22T10:01:00Z",
                              "message": "Certificate is up to date and has not expired",
                              "observedGeneration": 1,
                              "reason": "Ready",
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "notAfter": "2026-11-24T10:00:00Z",
                      "notBefore": "2026-09-03T10:00:00Z",
                      "renewalTime": "2026-11-20T10:00:00Z",
                      "revision": 1
                  }
              },
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-10-22T10:00:00Z",
                      "name": "b",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "b.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "b"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2026-10-22T10:01:00Z",
                              "message": "Certificate is up to date and has not expired",
                              "observedGeneration": 1,
                              "reason": "Ready",
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "notAfter": "2026-12-02T10:00:00Z",
                      "notBefore": "2026-09-03T10:00:00Z",
                      "renewalTime": "2026-12-01T10:00:00Z",
                      "revision": 1
                  }
              },
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-10-22T10:00:00Z",
                      "name": "c",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "c.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "c"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2026-10-22T10:01:00Z",
                              "message": "Certificate is up to date and has not expired",
                              "observedGeneration": 1,
                              "reason": "Ready",
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "notAfter": "2027-01-02T10:00:00Z",
                      "notBefore": "2026-09-03T10:00:00Z",
                      "renewalTime": "2026-11-20T10:00:00Z",
                      "revision": 1
                  }
              },
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-10-22T10:00:00Z",
                      "name": "d",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "d.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "d"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2026-10-22T10:01:00Z",
                              "message": "Certificate is up to date and has not expired",
                              "observedGeneration": 1,
                              "reason": "Ready",
                              "status": "True",
                              "type": "Ready"
                          }
                      ],
                      "notAfter": "2027-01-20T10:00:00Z",
                      "notBefore": "2026-09-03T10:00:00Z",
                      "renewalTime": "2026-12-21T10:00:00Z",
                      "revision": 1,
                      "failedIssuanceAttempts": 2,
                      "lastFailureTime": "2026-11-22T02:00:00Z"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
  admin:
    status: "absent"
  kubectl:
    status: "absent"
