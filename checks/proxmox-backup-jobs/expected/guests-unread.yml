state: unknown
summary: "uncovered: exit status 255: got timeout"
items:
  - name: backup-1
    state: ok
    text: "08:00 to pbs"
