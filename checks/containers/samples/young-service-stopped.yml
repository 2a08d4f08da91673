about: two young containers without a port were stopped, a new one has taken the name of a service, and a job has finished
origin: written
now: '2026-12-01T08:00:00Z'
previous:
  containers:
  - {id: a1, name: queue, ran: true}
  - {id: a2, name: worker, ran: true, cut_short: true}
  - {id: a0, name: mail, ran: true, service: true, up: 1796000000}
  - {id: a9, name: dump, ran: true, service: true}
samples:
  podman: {status: absent}
  died: {status: absent}
  restarted: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  ended:
    exit: 0
    stdout: |
      1796111880 container kill a1 <no value>
      1796111880 container die a1 0
      1796111890 container die a4 0
  docker:
    exit: 0
    stdout: |
      CONTAINER ID   IMAGE       STATUS                      PORTS     NAMES
      a1             lab/app:1   Exited (0) 2 minutes ago              queue
      a2             lab/app:1   Exited (0) 2 hours ago                worker
      a3             lab/app:2   Exited (0) 2 minutes ago              mail
      a4             lab/app:1   Exited (0) 2 minutes ago              dump
      a5             lab/app:1   Up 3 weeks                            proxy
