state: ok
summary: "1 certificate, the first expires 2026-12-08"
items:
  - name: pveproxy-ssl.pem
    state: ok
    text: expires 2026-12-08
