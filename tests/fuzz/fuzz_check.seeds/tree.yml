title: t
about: a
applies: {tags: [linux], groups: [dns]}
every: 5m
view: quorum
commands:
  x: {argv: [/usr/bin/tar, -cf, -, "{a}"], sudo: true, read: tar, timeout: 5s, cap: 64K, present: /etc}
  s: {script: p.sh, read: {type: table, columns: [a]}}
facts: .
rules: [{when: ., state: crit, say: .}]
ok: .
metrics: [{name: a, unit: bytes, value: .}]
baseline: {type: tree, from: x}
