about: a host that was thought dead runs a project that was recovered elsewhere, and one that has moved here
origin: written
now: '2026-11-22T06:30:00Z'
params:
  opsdeck_host: web1
  opsdeck_moved:
  - {id: P-8, directory: /srv/wiki, from: web1, to: web2}
  - {id: P-9, directory: /srv/shop, from: web3, to: web1}
samples:
  projects:
    exit: 0
    stdout: '[{"Name":"shop","Status":"running(1)","ConfigFiles":"/srv/shop/compose.yaml"},{"Name":"wiki","Status":"running(2)","ConfigFiles":"/srv/wiki/compose.yaml"}]'
