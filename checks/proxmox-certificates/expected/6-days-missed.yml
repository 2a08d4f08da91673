state: crit
summary: "pveproxy-ssl.pem: expires 2026-11-23"
items:
  - name: pveproxy-ssl.pem
    state: crit
    text: expires 2026-11-23
