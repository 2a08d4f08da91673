state: warn
summary: '/srv/media: in no backup; volume shop_db: restic /mnt/restic has not been read'
items:
- name: volume shop_db
  state: unknown
  text: restic /mnt/restic has not been read
- name: /srv/media
  state: warn
  text: in no backup
