state: warn
summary: 'volume shop_db: in no known backup; backups of the whole guest are not checked'
items:
- name: volume shop_db
  state: warn
  text: 'in no known backup; backups of the whole guest are not checked'
- name: volume spool
  state: ok
  text: has no files other than logs and caches
