about: the sudo line is missing
origin: made
now: '2026-11-22T02:51:30Z'
samples:
  restarted: {status: absent}
  usage:
    status: absent
  podman:
    exit: 1
    stderr: |
      sudo: a password is required
  died:
    exit: 1
    stderr: |
      sudo: a password is required
  docker:
    status: absent
  ended:
    status: absent
  podman_inspect:
    status: absent
  docker_inspect:
    status: absent
