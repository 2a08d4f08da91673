state: crit
summary: "runner bbbb2222: removed from its server"
items:
- name: gitlab-runner
  state: ok
  text: running
- name: runner bbbb2222
  state: crit
  text: removed from its server
