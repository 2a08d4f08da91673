about: a change has taken down a project that must run, and another project was added after the enrolment
origin: written
now: '2026-11-22T06:30:00Z'
params:
  compose_projects: [shop]
  opsdeck_retired: [{id: P-5, at: 1795328990, containers: [shop-db-1]}]
previous:
  containers: [{name: shop-db-1, project: shop, state: running}]
samples:
  projects:
    exit: 0
    stdout: '[{"Name":"wiki","Status":"running(1)","ConfigFiles":"/srv/wiki/compose.yaml"}]'
  containers:
    each:
    - {name: shop, exit: 0, stdout: ''}
  members:
    exit: 0
    stdout: |
      {"Name": "wiki-app-1", "State": "running", "Image": "wiki:2", "Project": "wiki", "Service": "app"}
