state: warn
summary: "verify v-all: running, and no run has finished since 2026-11-13; prune daily: was due 2026-11-18 and has not run"
items:
  - name: garbage collection tank
    state: ok
    text: last run OK
  - name: verify v-all
    state: warn
    text: "running, and no run has finished since 2026-11-13"
  - name: prune daily
    state: warn
    text: was due 2026-11-18 and has not run
