state: warn
summary: "/root/.ssh/old/authorized_keys: its keys are not read: see the check `files`; 1 not in the reference: +/root/.ssh/old/authorized_keys key file not read"
items:
- name: /root/.ssh/old/authorized_keys
  state: warn
  text: "its keys are not read: see the check `files`"
