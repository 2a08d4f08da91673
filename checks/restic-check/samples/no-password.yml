about: restic 0.14, the password file is missing
origin: made
now: '2026-11-22T09:25:00Z'
params: {restic_repos: [/srv/restic]}
samples:
  check:
    each:
    - name: /srv/restic
      exit: 1
      stderr: |
        Resolving password failed: Fatal: /etc/none does not exist
