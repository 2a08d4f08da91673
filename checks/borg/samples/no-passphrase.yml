about: 'borg 1.2.4: borg_passcommand is not set'
origin: made
now: '2026-12-25T10:11:22Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 2
      stderr: |
        passcommand supplied in BORG_PASSCOMMAND failed: Command '['/bin/false']' returned non-zero exit status 1.
