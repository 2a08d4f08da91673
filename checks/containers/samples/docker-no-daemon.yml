about: the docker daemon is stopped
origin: made
now: '2026-11-22T06:06:23Z'
samples:
  restarted: {status: absent}
  usage:
    status: absent
  docker:
    exit: 1
    stderr: |
      Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?
  ended:
    exit: 1
    stderr: |
      Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?
  podman:
    status: absent
  died:
    status: absent
  podman_inspect:
    status: absent
  docker_inspect:
    status: absent
