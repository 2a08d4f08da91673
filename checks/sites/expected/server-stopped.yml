state: crit
summary: "vps: no sweep for 5 min: its server has stopped"
items:
- name: office
  state: ok
  text: last sweep 9 s ago
- name: vps
  state: crit
  text: "no sweep for 5 min: its server has stopped"
