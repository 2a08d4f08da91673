state: ok
summary: "0 of 1 repository tested"
items:
  - name: /srv/restic
    state: ok
    text: "the first test is running"
