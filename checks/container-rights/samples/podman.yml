about: a privileged container of podman, without a cgroup; most fields are left out
origin: made
now: "2026-12-29T03:30:00Z"
samples:
  docker: {status: absent}
  podman:
    exit: 0
    stdout: |
      [
        {
          "Id": "72b0edf665e2bd9c49e5a8ffa4347468373bfb7e5cd58972d58f283bc070b6d6",
          "Names": [
            "web"
          ],
          "Pid": 106,
          "State": "running"
        },
        {
          "Id": "c19ac2aeb3d240efa369d4adf586a22d6ae60e64f72906de52fde14c4c351047",
          "Names": [
            "queue"
          ],
          "Pid": 132,
          "State": "running"
        },
        {
          "Id": "f238469674717f4b17208b3bb52cbbb2df8e44131994676266ad1b8fb15ea89f",
          "Names": [
            "priv"
          ],
          "Pid": 251,
          "State": "running"
        }
      ]
  processes:
    exit: 0
    stdout: |
      106 - 00000000800405fb
      132 - 00000000800405fb
      251 - 000001fffeffffff sysfs
reference:
  container-rights: |
    # nothing
