state: crit
summary: "nas.home.example: issuer not trusted: the server sends no intermediate certificate, or its root is unknown"
items:
  - name: nas.home.example
    state: crit
    text: "issuer not trusted: the server sends no intermediate certificate, or its root is unknown"
metrics:
  left nas.home.example: 34297535.0
columns:
  nas.home.example: {ends: 1829628335, issuer: Home CA}
