state: warn
summary: "login root: several failed logins from 192.0.2.66"
items:
- name: login root
  state: warn
  text: several failed logins from 192.0.2.66
