state: crit
summary: "drill of wiki: failed on 2027-01-01: the dump /b/wiki.sql.gz loads with errors, which would stop a recovery: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the dump /b/wiki.sql.gz loads with errors, which would stop a recovery: see /var/lib/opsdeck-drill/log+srv+wiki"
