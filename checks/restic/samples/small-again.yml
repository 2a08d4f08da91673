about: the exception for one drop does not cover the next
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
  opsdeck_excepted: ['size of nas:/etc since 2026-11-25']
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"}]
  sizes:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        a0 40000 whole
        a1 900 whole
