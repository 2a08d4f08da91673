state: ok
summary: "1 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: ok
  text: "restored in 4 minutes from the backup of 2027-01-01, with 200 files, 1 page"
- name: "rehearsal of wiki on postgres:17"
  state: suggestion
  text: "FAILED on 2027-01-01: the dump does not load into PostgreSQL 17: see /var/lib/opsdeck-drill/log-222222222222+srv+wiki"
