state: crit
summary: "drill of wiki: failed on 2027-01-01: no backup has the database other"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: no backup has the database other"
