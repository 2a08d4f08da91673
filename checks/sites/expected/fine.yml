state: ok
summary: "2 other sites sweep"
items:
- name: office
  state: ok
  text: sweeps
- name: vps
  state: ok
  text: sweeps
