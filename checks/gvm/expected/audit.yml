state: ok
summary: "2 tasks, no severity of 7 or higher"
items:
- name: Policy
  state: ok
  text: audited
- name: Servers
  state: ok
  text: the first scan is running
