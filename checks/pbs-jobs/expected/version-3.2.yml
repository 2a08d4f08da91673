state: ok
summary: "2 jobs, last run of each OK"
items:
  - name: garbage collection tank
    state: ok
    text: last run OK
  - name: verify v-all
    state: ok
    text: last run OK
