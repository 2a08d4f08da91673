state: crit
summary: "Network application: connection refused (this check is untested)"
items:
  - name: Network application
    state: crit
    text: connection refused
