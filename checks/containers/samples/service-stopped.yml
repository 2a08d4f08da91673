about: two services were stopped cleanly, and a job has finished
origin: written
now: '2026-12-01T08:00:00Z'
previous:
  containers: [{id: a1, ran: true, service: true}, {id: a2, ran: true}, {id: a3, ran: true}]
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
      a3             lab/app:1   /bin/app   2 months ago   Exited (0) 2 minutes ago              dump
      a4             lab/app:1   /bin/app   2 months ago   Up 3 weeks                            mail
