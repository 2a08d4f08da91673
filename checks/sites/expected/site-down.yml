state: crit
summary: "vps: no sweep for 5 min: its server, its publisher or its line is down"
items:
- name: office
  state: ok
  text: last sweep 11 s ago
- name: vps
  state: crit
  text: "no sweep for 5 min: its server, its publisher or its line is down"
