state: ok
summary: 0 of 1 piece of data backed up on another disk or host; 1 suggestion
items:
- name: volume shop_db
  state: suggestion
  text: in no backup; restic /mnt/restic also has backups of other host names, which are not checked
