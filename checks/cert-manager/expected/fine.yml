state: ok
summary: "2 certificates and 1 issuer, all in order"
items:
  - name: shop/www
    state: ok
    text: "ready, expires on 2027-01-20"
  - name: shop/git
    state: ok
    text: "ready, expires on 2027-01-20"
  - name: cluster issuer letsencrypt
    state: ok
    text: ready
metrics:
  certificates: 2.0
  left: 5122800.0
valid_until: "2026-11-22T15:00:00Z"
columns:
  shop/www: {ends: 1800439200, issuer: letsencrypt}
  shop/git: {ends: 1800439200, issuer: letsencrypt}
