state: crit
summary: "push s-away: last run failed: permission check failed"
items:
  - name: garbage collection tank
    state: ok
    text: last run OK
  - name: verify v-all
    state: ok
    text: last run OK
  - name: push s-away
    state: crit
    text: "last run failed: permission check failed"
