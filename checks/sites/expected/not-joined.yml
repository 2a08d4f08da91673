state: crit
summary: "vps: has not published to this database: let it join, or remove it"
items:
- name: office
  state: ok
  text: last sweep 3 s ago
- name: vps
  state: crit
  text: "has not published to this database: let it join, or remove it"
