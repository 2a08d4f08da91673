about: a change has removed one container and stopped another; a third has run again since an earlier change stopped it
origin: written
now: '2026-12-01T08:00:00Z'
params:
  opsdeck_retired: [{id: P-4, at: 1796000000, containers: [mail]}, {id: P-5, at: 1796111990, containers: [proxy, wiki]}]
previous:
  lasting: [{name: proxy}, {name: wiki}, {name: mail}]
  heeded: [P-4]
samples:
  podman: {status: absent}
  died: {status: absent}
  podman_inspect: {status: absent}
  docker_inspect: {status: absent}
  ended: {exit: 0, stdout: ''}
  docker:
    exit: 0
    stdout: |
      CONTAINER ID   IMAGE       STATUS                        PORTS     NAMES
      a3             lab/app:1   Exited (137) 5 seconds ago              wiki
      a4             lab/app:1   Exited (137) 5 seconds ago              mail
