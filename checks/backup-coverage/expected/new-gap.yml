state: warn
summary: '/srv/media: in no backup'
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: /srv/media
  state: warn
  text: in no backup
