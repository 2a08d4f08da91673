state: ok
summary: "1 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: suggestion
  text: "restored in 4 minutes from the backup of 2027-01-01, with 39 tables, 200 files, 1 page, but its dump lies in an application's data, where a visitor could have put it: see /var/lib/opsdeck-drill/log+srv+wiki"
