state: ok
summary: running and blocking (lists from 2026-11-22)
items:
  - name: network
    state: ok
    text: answers the bastion
  - name: "192.0.2.54"
    state: ok
    text: agrees on 2 local names
metrics:
  queries: 24980.0
  blocked: 0.0482
  domains: 131270.0
  gravity: 9000.0
