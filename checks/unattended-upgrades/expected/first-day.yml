state: ok
summary: "off; 1 suggestion"
items:
- name: automatic updates off
  state: suggestion
  text: the package unattended-upgrades is not installed
