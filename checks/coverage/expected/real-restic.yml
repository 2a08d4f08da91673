state: ok
summary: "not all is watched; 1 suggestion"
items:
- name: restic
  state: suggestion
  text: "this check is off, although the host has /etc/cron.d/backup"
