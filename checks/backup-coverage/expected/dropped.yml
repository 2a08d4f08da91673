state: warn
summary: 'volume shop_db: no longer in any backup; restic /mnt/restic leaves it out'
items:
- name: volume shop_db
  state: warn
  text: no longer in any backup; restic /mnt/restic leaves it out
