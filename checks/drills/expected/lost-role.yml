state: crit
summary: "drill of wiki: failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the role that owns its tables: save pg_dumpall -g too"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the role that owns its tables: save pg_dumpall -g too"
