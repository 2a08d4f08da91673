about: no repository at that path
origin: made
now: '2026-11-22T02:51:38Z'
params:
  restic_repos: [/srv/gone]
samples:
  snapshots:
    each:
    - name: /srv/gone
      exit: 1
      stderr: |
        Fatal: unable to open config file: stat /srv/gone/config: no such file or directory
        Is there a repository at the following location?
        /srv/gone
