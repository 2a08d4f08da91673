state: crit
summary: "drill of wiki: failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the rights of one of its logins: save mariadb-dump --system=users too, or pg_dump without --no-owner"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: in the copy, app ends with the status 1: no dump has the rights of one of its logins: save mariadb-dump --system=users too, or pg_dump without --no-owner"
