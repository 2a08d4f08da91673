state: ok
summary: "gitlab-runner running; 1 runner verified"
items:
- name: gitlab-runner
  state: ok
  text: running
- name: runner aaaa1111
  state: ok
  text: known to its server
