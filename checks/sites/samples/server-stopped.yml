about: the server of vps has stopped, and its publisher runs
origin: made
now: '2026-12-29T17:09:26Z'
samples:
  status:
    exit: 0
    stdout: |
      {
        "good": 1798564165,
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
            "swept": 1798563864,
            "heard": 1798564161,
            "every": 60
          }
        ]
      }
