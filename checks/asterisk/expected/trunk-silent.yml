state: warn
summary: "contact provider: not reachable"
items:
  - name: registration provider
    state: ok
    text: registered at 10.213.81.13
  - name: contact provider
    state: warn
    text: not reachable
