state: crit
summary: "pve-root-ca.pem: expired 2026-11-22; pveproxy-ssl.pem: expires 2026-11-24"
items:
  - name: pve-root-ca.pem
    state: crit
    text: expired 2026-11-22
  - name: pve-ssl.pem
    state: ok
    text: expires 2026-12-06
  - name: pveproxy-ssl.pem
    state: crit
    text: expires 2026-11-24
metrics:
  left pve-root-ca.pem: -5.0
  left pve-ssl.pem: 1209600.0
  left pveproxy-ssl.pem: 172800.0
valid_until: "2026-11-23T01:00:00Z"
columns:
  pve-root-ca.pem: {ends: 1795309195, issuer: Proxmox Virtual Environment}
  pve-ssl.pem: {ends: 1796518800, issuer: Proxmox Virtual Environment}
  pveproxy-ssl.pem: {ends: 1795482000, issuer: Proxmox Virtual Environment}
