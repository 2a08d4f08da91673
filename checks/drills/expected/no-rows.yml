state: crit
summary: "drill of wiki: failed on 2027-01-01: 20 of the 20 tables with rows are empty or missing in a database in wiki_db: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: 20 of the 20 tables with rows are empty or missing in a database in wiki_db: see /var/lib/opsdeck-drill/log+srv+wiki"
