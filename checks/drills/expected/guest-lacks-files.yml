state: crit
summary: "drill of guest 101 (shop): failed on 2027-01-01: the backup lacks 5 of the 5 files in /srv/data: see /var/lib/opsdeck-drill/log101"
items:
- name: drill of guest 101 (shop)
  state: crit
  text: "failed on 2027-01-01: the backup lacks 5 of the 5 files in /srv/data: see /var/lib/opsdeck-drill/log101"
