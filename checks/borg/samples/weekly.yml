about: the archives are two days old, and the job runs once a week
origin: made
now: '2026-11-24T07:05:00Z'
params:
  borg_repos: [{name: /srv/borg, hours: 170}]
samples:
  list:
    each:
    - name: /srv/borg
      exit: 0
      stdout: |
        {
            "archives": [
                {
                    "archive": "nas-2026-11-21T03:00:00",
                    "barchive": "nas-2026-11-21T03:00:00",
                    "id": "94f20907448dc429f0a0939d4256efe222ecbad38b050675045d4b97ade9564c",
                    "name": "nas-2026-11-21T03:00:00",
                    "start": "2026-11-22T06:05:20.000000",
                    "time": "2026-11-22T06:05:20.000000"
                },
                {
                    "archive": "nas-2026-11-22T03:00:00",
                    "barchive": "nas-2026-11-22T03:00:00",
                    "id": "d5437bc6e15a6b1a4d05bfda4029e98665c63a958976f565796bdfa275e671ec",
                    "name": "nas-2026-11-22T03:00:00",
                    "start": "2026-11-22T06:05:21.000000",
                    "time": "2026-11-22T06:05:21.000000"
                },
                {
                    "archive": "web01-2026-11-22",
                    "barchive": "web01-2026-11-22",
                    "id": "840fddbc1f87cd47aaf82ff911bf02f3c12d756367e96f6ea971a2b9193bc50f",
                    "name": "web01-2026-11-22",
                    "start": "2026-11-22T06:05:21.000000",
                    "time": "2026-11-22T06:05:21.000000"
                }
            ],
            "encryption": {
                "mode": "repokey"
            },
            "repository": {
                "id": "826d169804cce83573a2cb915b96694775fb62769392d41d20d59f8a1ea0cb33",
                "last_modified": "2026-11-22T06:05:21.000000",
                "location": "/srv/borg"
            }
        }
