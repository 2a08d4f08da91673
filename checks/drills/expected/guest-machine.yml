state: ok
summary: "1 of 1 guest restored; 1 suggestion"
items:
- name: drill of guest 101 (shop)
  state: suggestion
  text: "restored in 60 seconds from the backup of 2027-01-01, with 2 file systems, but in the copy, 1 file system is not mounted"
