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
  - name: guest 101
    state: warn
    text: no job backs it up
  - name: guest 102
    state: warn
    text: no job backs it up
metrics:
  jobs: 1.0
  uncovered: 2.0
columns:
  backup-1: {id: job/backup-1}
  backup-2: {id: job/backup-2}
  backup-3: {id: job/backup-3}
  guest 101: {id: guest/101, guest: dns1, by: no job, backup: no job}
  guest 102: {id: guest/102, by: no job, backup: no job}
