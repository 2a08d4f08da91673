state: warn
summary: 'volume shop_db: its only known backup is on the same disk: restic /mnt/restic'
items:
- name: volume shop_db
  state: warn
  text: 'its only known backup is on the same disk: restic /mnt/restic'
