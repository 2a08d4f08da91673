about: borg 1.4, one series
origin: made
now: '2026-11-22T07:30:00Z'
params:
  borg_repos: [/srv/borg]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {
            "archives": [
                {
                    "archive": "nas-2026-11-22",
                    "barchive": "nas-2026-11-22",
                    "id": "b0cd6926e82a162e3c98e42e1a4e42077da1b631212a8e756ea0ec82afd5e2fd",
                    "name": "nas-2026-11-22",
                    "start": "2026-11-22T07:24:02.000000",
                    "time": "2026-11-22T07:24:02.000000"
                }
            ],
            "encryption": {
                "mode": "repokey"
            },
            "repository": {
                "id": "acf9220538d17321e5b0656b9cc67be0126560a0ae364e0523d2b863eacabb5c",
                "last_modified": "2026-11-22T07:24:02.000000",
                "location": "/srv/borg"
            }
        }
