state: crit
summary: "/etc/ssl/site/ok.pem: not for www.other.example, but for DNS:nas.home.example, DNS:*.home.example, IP Address:192.0.2.10"
items:
  - name: /etc/ssl/site/ok.pem
    state: crit
    text: "not for www.other.example, but for DNS:nas.home.example, DNS:*.home.example, IP Address:192.0.2.10"
  - name: /etc/ssl/site/ok.pem chain
    state: ok
    text: trusted
metrics:
  left /etc/ssl/site/ok.pem: 34297535.0
columns:
  /etc/ssl/site/ok.pem: {ends: 1829628335, issuer: Home CA}
