state: ok
summary: "4 accounts and 1 watched key as in the reference; 2 suggestions"
items:
- name: luna in group docker
  state: suggestion
  text: "as good as root, without a password"
- name: deploy key ci@forge
  state: suggestion
  text: "may run any command: bind it with restrict,command= in /home/deploy/.ssh/authorized_keys"
