state: ok
summary: "1 endpoint trusted, the first expires on 2027-12-24 (nas.home.example)"
items:
  - name: nas.home.example
    state: ok
    text: "nas.home.example, until 2027-12-24"
metrics:
  left nas.home.example: 34297535.0
columns:
  nas.home.example: {ends: 1829628335, issuer: Home CA}
