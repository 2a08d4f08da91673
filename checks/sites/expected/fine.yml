state: ok
summary: "2 other sites sweep"
items:
- name: office
  state: ok
  text: last sweep 7 s ago
- name: vps
  state: ok
  text: last sweep 3 s ago
