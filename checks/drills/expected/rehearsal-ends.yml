state: ok
summary: "1 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: ok
  text: "restored in 4 minutes from the backup of 2027-01-01, with 200 files, 1 page"
- name: "rehearsal of wiki on wiki:2"
  state: suggestion
  text: "FAILED on 2027-01-01: app ends with the status 3: see /var/lib/opsdeck-drill/log-222222222222+srv+wiki"
