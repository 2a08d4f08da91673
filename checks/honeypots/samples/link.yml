about: Cowrie's account replaced its log with a link to a file of root
origin: made
now: '2026-12-25T10:17:25Z'
params:
  cowrie_log: /srv/cowrie/cowrie.json
  cowrie_user: nobody
  cowrie_group: nogroup
  opencanary_log: /srv/canary.log
  honeypot_quiet: true
samples:
  cowrie:
    exit: 1
    stderr: |
      /usr/bin/tail: cannot open '/srv/cowrie/cowrie.json' for reading: Permission denied
  opencanary:
    exit: 0
