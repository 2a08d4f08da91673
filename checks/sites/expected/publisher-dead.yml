state: crit
summary: "no data from other sites: the publisher on this bastion is not running"
items:
- name: link to the database
  state: crit
  text: down
- name: office
  state: crit
  text: no data
- name: vps
  state: crit
  text: no data
