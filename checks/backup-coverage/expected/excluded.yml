state: warn
summary: 'volume wiki: in no backup; restic /mnt/restic leaves it out'
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: volume wiki
  state: warn
  text: in no backup; restic /mnt/restic leaves it out
- name: recovery
  state: suggestion
  text: 'every repository is on a disk of this host: if it dies, no other host can open its backups'
