state: crit
summary: "registration provider: rejected at 10.213.81.13"
items:
  - name: registration provider
    state: crit
    text: rejected at 10.213.81.13
