about: neither podman nor docker is installed
origin: written
now: '2026-11-22T06:00:00Z'
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  docker: {status: absent}
  ended: {status: absent}
  usage: {exit: 0, stdout: "uptime 2000060.00\n"}
