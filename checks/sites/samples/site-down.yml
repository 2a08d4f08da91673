about: nothing is heard of vps
origin: made
now: '2026-12-29T17:09:28Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564167,
        "error": null,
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
            "heard": 1798564157,
            "every": 60
          },
          {
            "name": "vps",
            "own": false,
            "swept": 1798563866,
            "heard": 1798563866,
            "every": 60
          }
        ]
      }
