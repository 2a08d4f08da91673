state: ok
summary: 1 of 2 pieces of data backed up on another disk or host; 1 suggestion
items:
- name: volume shop_db
  state: ok
  text: in restic /mnt/restic
- name: volume wiki
  state: ok
  text: waits for the next backup of restic /mnt/restic
- name: recovery
  state: suggestion
  text: 'every repository is on a disk of this host: if it dies, no other host can open its backups'
