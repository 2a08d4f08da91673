about: the bastion lacks dig
origin: written
now: '2026-12-29T10:40:00Z'
params:
  dns_names: [nas.home.example]
samples:
  replies:
    each:
    - {name: nas.home.example, exit: 127, stderr: "sh: 1: /usr/bin/dig: not found\n"}
