state: ok
summary: "3 certificates, the first expires 2027-01-15"
items:
  - name: pve-root-ca.pem
    state: ok
    text: expires 2036-07-18
  - name: pve-ssl.pem
    state: ok
    text: expires 2028-08-16
  - name: pveproxy-ssl.pem
    state: ok
    text: expires 2027-01-15
metrics:
  left pve-root-ca.pem: 304690800.0
  left pve-ssl.pem: 54690800.0
  left pveproxy-ssl.pem: 4690800.0
valid_until: "2026-11-23T01:00:00Z"
columns:
  pve-root-ca.pem: {ends: 2100000000, issuer: Proxmox Virtual Environment}
  pve-ssl.pem: {ends: 1850000000, issuer: Proxmox Virtual Environment}
  pveproxy-ssl.pem: {ends: 1800000000, issuer: Proxmox Virtual Environment}
