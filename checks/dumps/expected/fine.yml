state: ok
summary: "4 series, 4 checked to the end; 1 suggestion"
items:
- name: "/srv/dumps/*/etc.tar"
  state: ok
  text: "newest is from 2026-12-20T03:00:00Z; complete"
- name: /srv/dumps/before-upgrade.sql
  state: suggestion
  text: "a single file from 2026-11-05: if a job should replace it, that job has stopped"
- name: "/srv/dumps/shop-*.sql"
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z; complete"
- name: /srv/dumps/wiki.sql
  state: ok
  text: "newest is from 2026-12-25T03:00:00Z; complete"
