state: ok
summary: "1 job enabled, every guest has one"
items:
  - name: backup-1
    state: ok
    text: "02:00 to pbs"
metrics:
  jobs: 1.0
  uncovered: 0.0
