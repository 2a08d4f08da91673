about: the repository is missing
origin: made
now: '2026-11-22T07:05:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  check:
    each:
    - name: /srv/restic
      exit: 1
      stdout: ''
      stderr: |
        Fatal: unable to open config file: stat /srv/restic/config: no such file or directory
