about: restic 0.14, two hosts, and a third that must have a snapshot
origin: made
now: '2026-11-22T07:05:00Z'
params:
  restic_repos: [/srv/restic]
  backup_hosts:
  - nas
  - db1
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time":"2026-11-22T06:05:15.912534406Z","tree":"cad434700e67f64486ba451675cb87d79abae97452efa393bf44becce14bbfa6","paths":["/srv/data"],"hostname":"nas","username":"root","id":"14c2074287f25b54243598713b8e3932f705706f139e3ff805f87b0495e4d09d","short_id":"14c20742"},{"time":"2026-11-22T06:05:16.691183848Z","tree":"cad434700e67f64486ba451675cb87d79abae97452efa393bf44becce14bbfa6","paths":["/srv/data"],"hostname":"web01","username":"root","tags":["nightly"],"id":"505ef1b24ba52ae7ebfddb5083b715a2a822ca07199caf073648a867294d85d3","short_id":"505ef1b2"}]
