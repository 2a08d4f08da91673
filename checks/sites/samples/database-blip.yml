about: the database has been down for a minute, and no site is late yet
origin: made
now: '2026-12-29T16:48:03Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798562819,
        "error": "cannot use the database: connection to server at \"127.0.0.1\", port 5599 failed: Connection refused",
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798562806,
            "heard": 1798562816,
            "every": 60
          },
          {
            "name": "office",
            "own": false,
            "swept": 1798562810,
            "heard": 1798562811,
            "every": 60
          },
          {
            "name": "vps",
            "own": false,
            "swept": 1798562767,
            "heard": 1798562817,
            "every": 60
          }
        ]
      }
