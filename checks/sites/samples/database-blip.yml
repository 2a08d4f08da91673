about: the database has been down for a minute, and no site is late yet
origin: made
now: '2026-12-29T17:10:33Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564169,
        "error": "cannot use the database: Connection refused (connection to server at \"127.0.0.1\", port 5599)",
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798564154,
            "heard": 1798564164,
            "every": 60
          },
          {
            "name": "office",
            "own": false,
            "swept": 1798564157,
            "heard": 1798564168,
            "every": 60
          },
          {
            "name": "vps",
            "own": false,
            "swept": 1798564118,
            "heard": 1798564168,
            "every": 60
          }
        ]
      }
