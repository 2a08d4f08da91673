state: crit
summary: "vps: has not published to this database: let it join, or remove it"
items:
- name: office
  state: ok
  text: sweeps
- name: vps
  state: crit
  text: "has not published to this database: let it join, or remove it"
