state: warn
summary: 'volume shop_db: no longer in any backup; restic /mnt/restic has only about 1% of it'
items:
- name: volume shop_db
  state: warn
  text: no longer in any backup; restic /mnt/restic has only about 1% of it
