state: ok
summary: "1 of 1 project restored; 1 suggestion"
items:
- name: drill of wiki
  state: ok
  text: "restored in 4 minutes from the backup of 2027-01-01, with 200 files, 1 page"
- name: "rehearsal of wiki on wiki:2"
  state: suggestion
  text: "was not possible: it needs more than 60 minutes: raise drill_minutes"
