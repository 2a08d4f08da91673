state: warn
summary: "Hosts Disk: its query returns no data"
items:
- name: Hosts Disk
  state: warn
  text: its query returns no data
