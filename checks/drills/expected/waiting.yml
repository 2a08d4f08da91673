state: ok
summary: "0 of 1 project restored"
items:
- name: drill of wiki
  state: ok
  text: "a drill is running; not drilled yet"
