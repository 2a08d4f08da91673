state: crit
summary: "/etc/ssl/site/old.pem: expired on 2026-04-01"
items:
  - name: /etc/ssl/site/old.pem
    state: crit
    text: expired on 2026-04-01
  - name: /etc/ssl/site/ok.pem
    state: ok
    text: "nas.home.example, until 2027-12-24"
  - name: /etc/ssl/site/ok.pem chain
    state: ok
    text: trusted
metrics:
  left /etc/ssl/site/old.pem: -20329200.0
  left /etc/ssl/site/ok.pem: 34297535.0
columns:
  /etc/ssl/site/old.pem: {ends: 1775001600, issuer: Home CA}
  /etc/ssl/site/ok.pem: {ends: 1829628335, issuer: Home CA}
