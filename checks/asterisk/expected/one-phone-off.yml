state: ok
summary: "answers, 1 registration"
items:
  - name: registration provider
    state: ok
    text: registered at 10.213.81.13
