state: ok
summary: "2 other sites sweep"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: ok
  text: "on time"
