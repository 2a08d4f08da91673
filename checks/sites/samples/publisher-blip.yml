about: this bastion's publisher stopped a minute ago, and no site is late yet
origin: made
now: '2026-12-29T17:10:24Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564163,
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
            "swept": 1798564161,
            "heard": 1798564161,
            "every": 60
          }
        ]
      }
