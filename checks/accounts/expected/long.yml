state: warn
summary: "/home/luna/.ssh/authorized_keys: its keys are not read: it is too long; 1 not in the reference: +/home/luna/.ssh/authorized_keys key file not read"
items:
- name: /home/luna/.ssh/authorized_keys
  state: warn
  text: "its keys are not read: it is too long"
