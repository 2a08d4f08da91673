state: crit
summary: ".: answers REFUSED"
items:
- name: "."
  state: crit
  text: answers REFUSED
