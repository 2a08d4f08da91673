state: crit
summary: "plex: request timed out (this check is untested)"
items:
  - name: plex
    state: crit
    text: request timed out
