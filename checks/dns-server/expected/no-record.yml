state: crit
summary: "nas.home.example: has no MX record"
items:
- name: nas.home.example
  state: crit
  text: has no MX record
