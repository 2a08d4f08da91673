about: borg 1.2, the passphrase is wrong
origin: made
now: '2026-11-22T07:05:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 2
      stderr: |
        passphrase supplied in BORG_PASSPHRASE, by BORG_PASSCOMMAND or via BORG_PASSPHRASE_FD is incorrect.
