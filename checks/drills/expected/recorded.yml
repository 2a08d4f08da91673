state: crit
summary: "drill of wiki: failed on 2027-01-08: the dump /var/backups/dumps/wiki.sql.gz is cut off or damaged"
items:
- name: drill of forum
  state: ok
  text: "restored in 96 seconds from the backup of 2027-01-08, with 2 tables, 1 file, 1 page"
- name: drill of handbook
  state: ok
  text: "restored in 91 seconds from the backup of 2027-01-08, with 63 tables, 7 files, 1 page"
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-08: the dump /var/backups/dumps/wiki.sql.gz is cut off or damaged"
