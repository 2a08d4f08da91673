about: two certificates created ten minutes ago
origin: written
now: 2026-11-22T03:00:00Z
samples:
  k3s:
    status: "absent"
  admin:
    status: "absent"
  kubectl:
    exit: 0
    stdout: |
      {
          "apiVersion": "v1",
          "items": [
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-11-22T02:50:00Z",
                      "name": "www",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "www.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "www"
                  },
                  "status": {
                      "conditions": [
                          {
                              "lastTransitionTime": "2026-11-22T02:50:00Z",
                              "message": "Issuing certificate as Secret does not exist",
                              "reason": "DoesNotExist",
                              "status": "True",
                              "type": "Issuing"
                          },
                          {
                              "lastTransitionTime": "2026-11-22T02:50:00Z",
                              "message": "Issuing certificate as Secret does not exist",
                              "reason": "DoesNotExist",
                              "status": "False",
                              "type": "Ready"
                          }
                      ]
                  }
              },
              {
                  "apiVersion": "cert-manager.io/v1",
                  "kind": "Certificate",
                  "metadata": {
                      "creationTimestamp": "2026-11-22T02:50:00Z",
                      "name": "git",
                      "namespace": "shop",
                      "generation": 1
                  },
                  "spec": {
                      "dnsNames": [
                          "git.home.example"
                      ],
                      "issuerRef": {
                          "kind": "ClusterIssuer",
                          "name": "letsencrypt"
                      },
                      "secretName": "git"
                  }
              }
          ],
          "kind": "List",
          "metadata": {
              "resourceVersion": ""
          }
      }
