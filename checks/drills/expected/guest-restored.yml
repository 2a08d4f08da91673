state: ok
summary: "1 of 1 guest restored"
items:
- name: drill of guest 101 (shop)
  state: ok
  text: "restored in 60 seconds from the backup of 2027-01-01, with 3558 files, 3 services, and without /films"
