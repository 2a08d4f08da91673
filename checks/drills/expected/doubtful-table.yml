state: ok
summary: "0 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "not testable: the dump has no rows for 1 table in wiki_db that may have had some: see /var/lib/opsdeck-drill/log+srv+wiki"
