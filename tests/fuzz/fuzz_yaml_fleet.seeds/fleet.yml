estate: x
sweep: {every: 2m, parallel: 8, deadline: 20s}
identities: {read: a}
groups: {g: [web1]}
hosts:
  web1:
    address: 192.0.2.1
    port: 22
    tags: [linux]
    params: {a: [1, 2.5, ~]}
    secret_files: [/etc/x]
    services: [{unit: n.service, may: [reload]}]
  here: {transport: local, scratch_dir: /tmp/x}
