about: one service has just disappeared, another one two days ago, and a third is back
origin: written
now: '2026-12-01T08:00:00Z'
previous:
  lasting: [{name: proxy}, {name: wiki, gone: 1795939200}, {name: mail, gone: 1796111000}]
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
      a4             lab/app:1   /bin/app   2 months ago   Up 3 weeks                            mail
