state: crit
summary: "plex: connection refused (this check is untested)"
items:
  - name: plex
    state: crit
    text: connection refused
