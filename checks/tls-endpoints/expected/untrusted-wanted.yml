state: ok
summary: "1 endpoint, the first expires on 2027-12-24 (nas.home.example)"
items:
  - name: nas.home.example
    state: ok
    text: "nas.home.example, until 2027-12-24"
metrics:
  left nas.home.example: 34297535.0
