state: crit
summary: "/srv/data: 97% full; /srv/data: last scrub started 2026-08-09"
items:
  - name: "120ade75-d5ab-48da-a3eb-4f6fe153c23a"
    state: ok
    text: "2 devices"
  - name: /srv/data
    state: ok
    text: no errors
  - name: /srv/data
    state: crit
    text: "97% full"
  - name: /srv/data
    state: warn
    text: last scrub started 2026-08-09
metrics:
  errors /srv/data: 0.0
  used /srv/data: 0.9686318269171161
  unallocated /srv/data: 1048576.0
  scrub_age /srv/data: 9068399.0
valid_until: "2026-11-22T07:00:00Z"
