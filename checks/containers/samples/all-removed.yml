about: all containers were removed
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
previous: {containers: [], had: true}
