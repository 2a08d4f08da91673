state: warn
summary: '/srv/media: in no backup'
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: /srv/media
  state: warn
  text: in no backup
- name: recovery
  state: suggestion
  text: 'every repository is on a disk of this host: if it dies, no other host can open its backups'
