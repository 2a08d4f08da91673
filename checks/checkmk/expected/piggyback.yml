state: ok
summary: "agent 2.3.0p12: 3 sections, 2 local checks ok"
items:
- name: Backup
  state: ok
  text: fresh
- name: Queue
  state: ok
  text: empty
