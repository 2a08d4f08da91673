state: crit
summary: "drill of wiki: failed on 2027-01-01: the dump /b/wiki.sql.gz is cut off or damaged"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2027-01-01: the dump /b/wiki.sql.gz is cut off or damaged"
