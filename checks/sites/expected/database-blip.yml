state: ok
summary: "2 other sites sweep"
items:
- name: office
  state: ok
  text: last sweep 73 s ago
- name: vps
  state: ok
  text: last sweep 116 s ago
