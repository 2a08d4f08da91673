state: ok
summary: "2 jobs, 2 running, none failed"
items:
  - name: garbage collection tank
    state: ok
    text: running
  - name: verify v-all
    state: ok
    text: running
