about: an exception makes the smaller size the usual one
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
  opsdeck_excepted: ['size of nas:/etc since 2026-11-25']
previous:
  series:
  - name: nas:/etc
    repository: /srv/restic
    sizes:
      good: [9000000]
      from: 1794711600
      to: 1798081200
      small_since: 1795575600
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"}]
  sizes:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        a0 40000 whole
        a1 40000 whole
        a2 40000 whole
