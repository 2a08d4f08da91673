about: the server of vps has stopped, and its publisher runs
origin: made
now: '2026-12-29T16:46:55Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798562815,
        "error": null,
        "sites": [
          {
            "name": "home",
            "own": true,
            "swept": 1798562806,
            "heard": 1798562806,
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
            "swept": 1798562513,
            "heard": 1798562810,
            "every": 60
          }
        ]
      }
