state: crit
summary: "drill of guest 101 (shop): failed on 2027-01-01: the backup leaves out /srv/data: set backup=1 for mp0, or add 101:mp0 to drill_without"
items:
- name: drill of guest 101 (shop)
  state: crit
  text: "failed on 2027-01-01: the backup leaves out /srv/data: set backup=1 for mp0, or add 101:mp0 to drill_without"
