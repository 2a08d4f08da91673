state: crit
summary: "vps: has published no sweep to this database: let it join, or remove it"
items:
- name: office
  state: ok
  text: "on time"
- name: vps
  state: crit
  text: "has published no sweep to this database: let it join, or remove it"
