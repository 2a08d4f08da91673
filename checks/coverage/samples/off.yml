about: the registry is installed but off; unbound is disabled, but runs
origin: written
now: "2026-11-22T01:00:00Z"
params:
  name: web1
  opsdeck_unchosen:
    - {name: registry, tag: registry, paths: [/usr/bin/docker-registry], units: [docker-registry.service]}
    - {name: unbound, tag: unbound, paths: [/usr/sbin/unbound], units: [unbound.service]}
samples:
  paths: {exit: 2, stdout: "/\n/usr/bin/docker-registry\n/usr/sbin/unbound\n"}
  units:
    exit: 0
    stdout: |
      Id=docker-registry.service
      LoadState=loaded
      ActiveState=inactive
      UnitFileState=disabled

      Id=unbound.service
      LoadState=loaded
      ActiveState=active
      UnitFileState=disabled
