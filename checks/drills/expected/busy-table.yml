state: crit
summary: "drill of wiki: failed on 2027-01-01: a table in wiki_db has 0 of its 60 rows: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: a table in wiki_db has 0 of its 60 rows: see /var/lib/opsdeck-drill/log+srv+wiki"
