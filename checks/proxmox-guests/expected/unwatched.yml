state: ok
summary: "2 of 3 guests running, all that must run; 1 suggestion"
items:
- name: "101 dns1"
  state: ok
  text: running
- name: "102 lab"
  state: ok
  text: stopped
- name: "200 web"
  state: suggestion
  text: "running, but not in fleet.yml"
