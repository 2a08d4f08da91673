state: ok
summary: "1 of 1 project restored"
items:
- name: drill of wiki
  state: ok
  text: "restored in 4 minutes from the backup of 2027-01-01, with 200 files, 1 page"
