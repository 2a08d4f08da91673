state: ok
summary: "no database, volume or bind mount has data; 1 suggestion"
items:
- name: container keeper
  state: suggestion
  text: "makes backups (backrest) that are not checked: if they are of restic or borg, enrol the host to declare the repository"
