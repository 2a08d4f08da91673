about: 'restic 0.18.1: a wrong password'
origin: made
now: '2026-12-25T10:11:16Z'
params:
  restic_repos: [/srv/r]
samples:
  check:
    each:
    - name: /srv/r
      exit: 12
      stdout: |
        using temporary cache in /tmp/restic-check-cache-4039121604
      stderr: |
        Fatal: wrong password or no key found
