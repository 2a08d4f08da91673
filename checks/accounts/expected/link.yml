state: ok
summary: "3 accounts and 0 watched keys as in the reference; 1 suggestion"
items:
- name: /home/luna/.ssh/authorized_keys
  state: suggestion
  text: "its keys are not read: it is a link: put the file itself in its place"
