state: ok
summary: 0 of 1 piece of data backed up on another disk or host; 2 suggestions
items:
- name: volume shop_db
  state: suggestion
  text: in no known backup; restic /mnt/restic also has backups of other host names, which are not checked
- name: container keeper
  state: suggestion
  text: "makes backups (restic) that are not checked: if they are of restic or borg, enrol the host to declare the repository"
