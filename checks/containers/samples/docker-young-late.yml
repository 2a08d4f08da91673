about: the second look at the same start is judged 12 seconds late
origin: made
now: '2026-11-22T06:06:00Z'
previous:
  containers:
  - id: 8b34d333b949857817d84a69465325fb7ede340c09eada53a3e5452de09ca7d9
    restarts: null
    young: 1
    began: 1795327518
    status: Up 3 seconds
samples:
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE           COMMAND               CREATED         STATUS                   PORTS     NAMES
      8b34d333b949857817d84a69465325fb7ede340c09eada53a3e5452de09ca7d9   lab/busybox:1   "/bin/sleep 100000"   4 seconds ago   Up 30 seconds                      queue
      4d5d3742edd59b2fa754bf46264fc5ea492f76df2fe4d03a346db3ba130a9e32   lab/busybox:1   "/bin/sleep 100000"   4 seconds ago   Up 4 seconds (healthy)             web
  ended:
    exit: 0
    stdout: ''
  podman:
    status: absent
  died:
    status: absent
  podman_inspect:
    status: absent
  docker_inspect:
    status: absent
