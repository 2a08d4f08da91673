state: ok
summary: "not all is watched; 1 suggestion"
items:
- name: restic
  state: suggestion
  text: "not watched, although the host has /etc/cron.d/backup"
