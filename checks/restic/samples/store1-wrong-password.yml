about: wrong password
origin: made
now: '2026-11-22T02:51:37Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 1
      stderr: |
        Fatal: wrong password or no key found
