state: warn
summary: 'volume shop_db: its files are gone: restore them before their backups are pruned'
items:
- name: volume shop_db
  state: warn
  text: 'its files are gone: restore them before their backups are pruned'
