state: crit
summary: "drill of wiki: failed on 2027-01-01: 20 of the 20 tables with rows are empty or missing in the database app"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: 20 of the 20 tables with rows are empty or missing in the database app"
