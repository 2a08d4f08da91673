state: warn
summary: "contact 6001: not reachable"
items:
  - name: registration provider
    state: ok
    text: registered at 10.213.81.13
  - name: contact 6001
    state: warn
    text: not reachable
