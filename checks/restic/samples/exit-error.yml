about: restic 0.18, which prints errors as JSON too; wrong password
origin: made
now: '2026-11-22T07:30:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 12
      stderr: |
        {"message_type":"exit_error","code":12,"message":"Fatal: wrong password or no key found"}
