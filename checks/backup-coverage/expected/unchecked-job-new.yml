state: warn
summary: 'volume shop_db: in no known backup; the contents of a backup job (kopia) are not checked'
items:
- name: volume shop_db
  state: warn
  text: 'in no known backup; the contents of a backup job (kopia) are not checked'
