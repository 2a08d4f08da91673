state: unknown
summary: cannot list the sync jobs that push
items:
  - name: garbage collection tank
    state: ok
    text: last run OK
  - name: verify v-all
    state: ok
    text: last run OK
