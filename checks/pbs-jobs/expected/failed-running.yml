state: crit
summary: "verify v-all: last run failed: verification failed; garbage collection tank: last run ended with warnings"
items:
  - name: garbage collection tank
    state: warn
    text: last run ended with warnings
  - name: verify v-all
    state: crit
    text: "last run failed: verification failed"
