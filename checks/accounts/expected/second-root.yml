state: crit
summary: "toor: a second account with the number of root; luna: its password is empty, so lock the account; 3 not in the reference: +luna empty password; +toor account 0 /bin/sh; +toor in group root"
items:
- name: toor
  state: crit
  text: a second account with the number of root
- name: luna
  state: warn
  text: "its password is empty, so lock the account"
