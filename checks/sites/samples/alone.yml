about: the only site
origin: made
now: '2026-12-29T17:09:17Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564156,
        "error": null,
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798564154,
            "heard": 1798564154,
            "every": 60
          }
        ]
      }
