state: unknown
condition: no-reference
summary: "no reference yet: adopt the live state"
items:
- name: luna in group docker
  state: suggestion
  text: "as good as root, without a password"
- name: deploy key ci@forge
  state: suggestion
  text: "may run any command: bind it with restrict,command= in /home/deploy/.ssh/authorized_keys"
