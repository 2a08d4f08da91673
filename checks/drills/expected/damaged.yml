state: crit
summary: "drill of wiki: failed on 2027-01-01: the files of a database in wiki_db are damaged: see /var/lib/opsdeck-drill/log+srv+wiki"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the files of a database in wiki_db are damaged: see /var/lib/opsdeck-drill/log+srv+wiki"
