state: crit
summary: "not ready: gitaly_check second (connection refused)"
items:
- name: db_check
  state: ok
  text: ok
- name: gitaly_check default
  state: ok
  text: ok
- name: gitaly_check second
  state: crit
  text: failed
