about: all containers were stopped cleanly before the first check
origin: written
now: '2026-12-01T08:00:00Z'
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  ended: {exit: 0, stdout: ''}
  docker:
    exit: 0
    stdout: |
      CONTAINER ID   IMAGE       COMMAND    CREATED        STATUS                      PORTS     NAMES
      a1             lab/app:1   /bin/app   2 months ago   Exited (0) 2 minutes ago              proxy
      a2             lab/app:1   /bin/app   2 months ago   Exited (143) 2 minutes ago            wiki
