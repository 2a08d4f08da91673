state: warn
summary: '/srv/media: in no backup'
items:
- name: volume shop_db
  state: suggestion
  text: restic /mnt/restic has not been read
- name: /srv/media
  state: warn
  text: in no backup
