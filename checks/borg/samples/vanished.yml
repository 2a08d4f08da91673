about: 'borg 1.2.4: the repository is gone'
origin: made
now: '2026-12-25T10:11:17Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 2
      stderr: |
        Repository /srv/borg does not exist.
