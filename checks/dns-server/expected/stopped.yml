state: crit
summary: "nas.home.example: no answer (no servers could be reached)"
items:
- name: nas.home.example
  state: crit
  text: no answer (no servers could be reached)
