state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: a database in wiki_db may be newer than the last backup: see /var/lib/opsdeck-drill/log+srv+wiki"
