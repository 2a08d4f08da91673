state: crit
summary: "drill of wiki: failed on 2026-12-23: the dump /b/wiki.sql.gz is empty; since then not testable: it needs more than 60 minutes: raise drill_minutes"
items:
- name: drill of wiki
  state: crit
  text: "failed on 2026-12-23: the dump /b/wiki.sql.gz is empty; since then not testable: it needs more than 60 minutes: raise drill_minutes"
