state: crit
summary: "drill of wiki: failed on 2027-01-01: the table page of app has 0 of its 50 rows"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the table page of app has 0 of its 50 rows"
