state: ok
summary: answers for 1 name
items:
- name: nas.home.example
  state: ok
  text: A 192.0.2.10
