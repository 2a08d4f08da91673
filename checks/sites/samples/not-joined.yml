about: vps was added, and has not joined
origin: made
now: '2026-12-29T17:09:20Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564160,
        "error": null,
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798564154,
            "heard": 1798564154,
            "every": 60
          },
          {
            "name": "office",
            "own": false,
            "swept": 1798564157,
            "heard": 1798564157,
            "every": 60
          },
          {
            "name": "vps",
            "own": false,
            "swept": 0,
            "heard": 1798564160,
            "every": 60
          }
        ]
      }
