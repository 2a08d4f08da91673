state: warn
summary: "pveproxy-ssl.pem: expires 2026-12-04"
items:
  - name: pveproxy-ssl.pem
    state: warn
    text: expires 2026-12-04
