about: commands hold secrets that are shorter and longer than their tokens
origin: written
now: '2026-11-22T07:20:40Z'
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE      COMMAND                                                                        CREATED      STATUS                  PORTS      NAMES
      4444444444444444444444444444444444444444444444444444444444444444   redis:7    "redis-server --requirepass hunter2x"                                          2 days ago   Up 2 days               6379/tcp   cache
      5555555555555555555555555555555555555555555555555555555555555555   tunnel:1   "tunnel run --token hunter2x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1x1"   2 days ago   Up 2 days (unhealthy)              tunnel
  ended: {exit: 0, stdout: ''}
  docker_inspect: {status: absent}
secrets: [hunter2]
