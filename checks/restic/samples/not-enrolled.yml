about: the check was turned on by hand, and the host has not been enrolled since
origin: written
now: '2026-11-22T02:51:34Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - {name: /srv/restic, exit: 127, stderr: "/usr/local/lib/opsdeck/opsdeck-as: command not found\n"}
