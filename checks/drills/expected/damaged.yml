state: crit
summary: "drill of wiki: failed on 2027-01-01: the files of the database app are damaged"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the files of the database app are damaged"
