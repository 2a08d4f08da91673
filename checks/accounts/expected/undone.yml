state: warn
summary: "luna in group docker: as good as root, without a password; deploy key ci@forge: may run any command: bind it with restrict,command= in /home/deploy/.ssh/authorized_keys; 2 not in the reference, 1 missing: +deploy key ed25519 ...2LSw+FlW+RCh2ynn ci@forge; -deploy key ed25519 ...2LSw+FlW+RCh2ynn ci@forge restrict,command=\"/usr/local/bin/deploy-site --quiet\"; +luna in group docker"
items:
- name: luna in group docker
  state: warn
  text: "as good as root, without a password"
- name: deploy key ci@forge
  state: warn
  text: "may run any command: bind it with restrict,command= in /home/deploy/.ssh/authorized_keys"
