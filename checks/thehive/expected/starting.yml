state: ok
summary: TheHive 4.1.24 is ok
items:
- name: cortex
  state: ok
  text: checking
- name: misp
  state: ok
  text: checking
