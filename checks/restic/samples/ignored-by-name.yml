about: backup_ignore has the name of a series with dated paths
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
  backup_ignore: ['a:/x/*']
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"hostname": "a", "paths": ["/etc"], "time": "2026-12-25T03:00:00Z"},
         {"hostname": "a", "paths": ["/x/2026-11-25"], "time": "2026-11-25T03:00:00Z"},
         {"hostname": "a", "paths": ["/x/2026-11-24"], "time": "2026-11-24T03:00:00Z"}]
