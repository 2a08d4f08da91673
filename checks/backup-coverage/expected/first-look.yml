state: ok
summary: 1 of 3 pieces of data backed up on another disk or host; 3 suggestions
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: /srv/media
  state: suggestion
  text: in no backup
- name: postgresql 15/main
  state: suggestion
  text: 'its only known backup is on the same disk: dump /srv/dumps/shop-*.sql'
- name: recovery
  state: suggestion
  text: 'every repository is on a disk of this host: if it dies, no other host can open its backups'
