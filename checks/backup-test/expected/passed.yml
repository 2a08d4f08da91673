state: ok
summary: "1 of 1 repository tested"
items:
  - name: /srv/restic
    state: ok
    text: "restored 3 files; all data is read within 3 weeks"
