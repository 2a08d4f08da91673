about: this bastion's publisher has stopped, and the file is old
origin: made
now: '2026-12-29T16:56:53Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798562813,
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
            "swept": 1798562810,
            "heard": 1798562810,
            "every": 60
          }
        ]
      }
