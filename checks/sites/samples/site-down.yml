about: nothing is heard of vps
origin: made
now: '2026-12-29T16:46:57Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798562817,
        "error": null,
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
            "swept": 1798562515,
            "heard": 1798562515,
            "every": 60
          }
        ]
      }
