state: crit
summary: "vps: no sweep for over 3 min: its server, its publisher or its line is down"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: crit
  text: "no sweep for over 3 min: its server, its publisher or its line is down"
