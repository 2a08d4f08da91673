state: crit
summary: "vps: no sweep for 5 min: its server has stopped"
items:
- name: office
  state: ok
  text: last sweep 5 s ago
- name: vps
  state: crit
  text: "no sweep for 5 min: its server has stopped"
