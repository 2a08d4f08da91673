about: a change has retired one container of a project, and somebody has taken the rest down by hand
origin: written
now: '2026-11-22T06:30:00Z'
params:
  compose_projects: [shop]
  opsdeck_retired: [{id: P-5, at: 1795000000, containers: [shop-admin-1]}]
previous:
  containers: [{name: shop-db-1, project: shop, state: running}, {name: shop-admin-1, project: shop, state: exited}]
  retired: {shop-admin-1: P-5}
  heeded: [P-5]
samples:
  projects:
    exit: 0
    stdout: '[{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]'
  containers:
    each:
    - {name: shop, exit: 0, stdout: ''}
  members: {exit: 0, stdout: ''}
