about: the only site
origin: made
now: '2026-12-29T16:46:49Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798562808,
        "error": null,
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798562806,
            "heard": 1798562806,
            "every": 60
          }
        ]
      }
