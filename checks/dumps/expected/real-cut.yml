state: crit
summary: "/srv/dumps/all-*.sql: all-2027-01-01.sql.gz is cut short or damaged"
items:
- name: "/srv/dumps/all-*.sql"
  state: crit
  text: all-2027-01-01.sql.gz is cut short or damaged
