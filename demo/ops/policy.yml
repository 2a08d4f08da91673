# What mira and her agent wren have agreed on.
expires: 12h
rules:
  # The demo must not learn of real hosts.
  - {name: the demo stays a demo, types: [reference], paths: [fleet.yml, policy.yml], action: forbid}
  - {name: sudoers, types: [file], paths: ["/etc/sudoers.d/*"], action: typed}
  - {name: everyday work, types: [file, unit, container, reference], action: approve}
limits:
  - {name: the cluster stays up, tags: [cluster], keep_quorum: 0}
