about: an upgrade, which a boundary may allow, has the param of a revert
origin: written
step: {package: tool, do: upgrade, update: 0123456789abcdef}
commands: {}
review: |
  opsdeck: a:tool: update goes only with do: revert, which takes no version: propose {revert: P-N} instead
