state: warn
summary: "pve-ssl.pem: expires 2026-12-02"
items:
  - name: pve-ssl.pem
    state: warn
    text: expires 2026-12-02
