about: 'restic 0.18.1: the password file is missing'
origin: made
now: '2026-12-25T10:11:16Z'
params:
  restic_repos: [/srv/r]
samples:
  snapshots:
    each:
    - name: /srv/r
      exit: 1
      stderr: |
        {"message_type":"exit_error","code":1,"message":"Fatal: Resolving password failed: Fatal: /srv/none does not exist\n"}
