state: ok
summary: "1 certificate, the first expires 2026-11-26"
items:
  - name: pveproxy-ssl.pem
    state: ok
    text: expires 2026-11-26
