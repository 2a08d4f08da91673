state: crit
summary: "guest 101: the last backup did not finish; guest 102: its log shows no finished backup"
items:
  - name: guest 101
    state: crit
    text: the last backup did not finish
  - name: guest 102
    state: crit
    text: its log shows no finished backup
  - name: guest 110
    state: ok
    text: being backed up
