state: ok
summary: "1 of 1 piece of data backed up on another disk or host; 1 suggestion"
items:
- name: volume shop_db
  state: ok
  text: "in restic /mnt/restic, except for logs and caches (*.log, logs)"
- name: recovery
  state: suggestion
  text: 'every repository is on a disk of this host: if it dies, no other host can open its backups'
