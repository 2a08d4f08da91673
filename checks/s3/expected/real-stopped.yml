state: crit
summary: "anonymous: connection refused; bucket: connection refused"
items:
- name: anonymous
  state: crit
  text: connection refused
- name: bucket
  state: crit
  text: connection refused
