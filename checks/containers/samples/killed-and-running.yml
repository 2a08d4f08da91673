about: kills that an event, a counter and an exit status show; a restart by hand and an old kill do not count
origin: written
now: '2026-11-22T06:00:00Z'
previous: {kills: 0, containers: [{id: eeeeeeeeeeee, killed_at: 1795326540}]}
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  ended:
    exit: 0
    stdout: |
      1795327170 container oom aaaaaaaaaaaa <no value>
      1795327170 container die cccccccccccc 137
      1795327170 container kill dddddddddddd <no value>
      1795327170 container die dddddddddddd 137
  usage: {exit: 0, stdout: "uptime 9000.00\nkills 3\nkills-bbbbbbbbbbbb 1\nkills-cccccccccccc 0\n"}
  docker:
    exit: 0
    stdout: |
      CONTAINER ID   IMAGE   STATUS          PORTS   NAMES
      aaaaaaaaaaaa   app:1   Up 2 minutes            event
      bbbbbbbbbbbb   app:1   Up 2 minutes            counter
      cccccccccccc   app:1   Up 2 minutes            status
      dddddddddddd   app:1   Up 2 minutes            by-hand
      eeeeeeeeeeee   app:1   Up 2 minutes            old
