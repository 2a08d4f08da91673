state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: no dump outside the applications' data is named after the project, and the likeliest does not fit: a database in wiki_db lacks 1 table: see /var/lib/opsdeck-drill/log+srv+wiki"
