state: warn
summary: "no job backs up 101 (dns1), 102; backup-1: disabled"
items:
  - name: backup-1
    state: warn
    text: disabled
  - name: backup-2
    state: ok
    text: "disabled, as allowed"
  - name: backup-3
    state: ok
    text: "02:00 to pbs"
metrics:
  jobs: 1.0
  uncovered: 2.0
