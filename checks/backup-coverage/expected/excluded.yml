state: warn
summary: 'volume wiki: in no backup; restic /mnt/restic leaves it out'
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: volume wiki
  state: warn
  text: in no backup; restic /mnt/restic leaves it out
