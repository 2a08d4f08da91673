state: ok
summary: "1 certificate, the first expires on 2027-12-24 (nas.home.example)"
items:
  - name: /etc/ssl/site/ok.pem
    state: ok
    text: "nas.home.example, until 2027-12-24"
  - name: /etc/ssl/site/ok.pem chain
    state: ok
    text: trusted
metrics:
  left /etc/ssl/site/ok.pem: 34297535.0
columns:
  /etc/ssl/site/ok.pem: {ends: 1829628335, issuer: Home CA}
