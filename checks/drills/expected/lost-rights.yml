state: crit
summary: "drill of wiki: failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the rights of one of its logins: save a dump of roles too, and use pg_dump without -O and -x"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the rights of one of its logins: save a dump of roles too, and use pg_dump without -O and -x"
