state: crit
summary: "default: no worker is running"
items:
- name: default
  state: crit
  text: no worker is running
- name: email
  state: ok
  text: "1 worker"
