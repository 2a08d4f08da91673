about: a minute after the last look; proxy was restarted, and cache is new and has no memory controller
origin: written
now: '2026-11-22T06:00:00Z'
params: {name: docs}
previous:
  uptime: 2000000
  containers:
    - {id: a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1, up: 1793400000, cpu_time: 9000000000, cpu: 0.5}
    - {id: c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1, up: 1793400000, cpu_time: 5000000}
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  ended: {exit: 0, stdout: ''}
  docker:
    exit: 0
    stdout: |
      CONTAINER ID                                                       IMAGE                                                                             COMMAND   CREATED        STATUS                   PORTS     NAMES
      a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1   ghcr.io/paperless-ngx/paperless-ngx:2.14                                          "/init"   3 weeks ago    Up 3 weeks (healthy)               paperless
      b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1b1   redis:7@sha256:0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f   "/init"   3 weeks ago    Up 2 days                          cache
      c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1   nginx:1.27                                                                        "/init"   3 weeks ago    Up About a minute                  proxy
      d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1d1   restic/restic                                                                     "/init"   3 weeks ago    Exited (0) 5 hours ago             backup
  usage:
    exit: 0
    stdout: |
      uptime 2000060.00
      a1a1a1a1a1a1 9001800000 1181116006
      b1b1b1b1b1b1 70000000 -
      c1c1c1c1c1c1 250000 8388608
