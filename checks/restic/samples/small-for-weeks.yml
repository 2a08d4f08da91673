about: the small snapshots far outnumber the good ones
origin: written
now: '2026-12-25T07:00:00Z'
params:
  restic_repos: [/srv/restic]
samples:
  snapshots:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        [{"time": "2026-12-11T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a0"},
         {"time": "2026-12-12T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a1"},
         {"time": "2026-12-13T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a2"},
         {"time": "2026-12-14T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a3"},
         {"time": "2026-12-15T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a4"},
         {"time": "2026-12-16T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a5"},
         {"time": "2026-12-17T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a6"},
         {"time": "2026-12-18T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a7"},
         {"time": "2026-12-19T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a8"},
         {"time": "2026-12-20T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a9"},
         {"time": "2026-12-21T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a10"},
         {"time": "2026-12-22T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a11"},
         {"time": "2026-12-23T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a12"},
         {"time": "2026-12-24T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a13"},
         {"time": "2026-12-25T03:00:00Z", "hostname": "nas", "paths": ["/etc"], "id": "a14"}]
  sizes:
    each:
    - name: /srv/restic
      exit: 0
      stdout: |
        a0 9000000 whole
        a1 9000000 whole
        a2 40000 whole
        a3 40000 whole
        a4 40000 whole
        a5 40000 whole
        a6 40000 whole
        a7 40000 whole
        a8 40000 whole
        a9 40000 whole
        a10 40000 whole
        a11 40000 whole
        a12 40000 whole
        a13 40000 whole
        a14 40000 whole
