title: Backup repositories are there
about: >
  Whether the host's local restic and borg repositories still exist. The checks that open them run only every few hours.
  This one asks for a single file, which the kernel knows without waking the disk.
system: Linux
list: 1
applies: {tags: [backup, restic, borg]}
every: 5m
params:
  restic_repo: {type: text, default: none, help: the repository}
  borg_repo: {type: text, default: none, help: the repository}
commands:
  configs:
    argv: [/bin/ls, -1d, --, /, "{restic_repo}/config", "{borg_repo}/config"]
    sudo: true
    exits: [0, 1, 2]
    read: lines
facts: |
  (.configs.value | list) as $found
  | {read: ($found | holds("/")),
     repos: [$params.restic_repo, $params.borg_repo | select(startswith("/")) | {name: ., there: ("\(.)/config" | IN($found[]))}]}
rules:
  - {when: .read | not, state: unknown, say: '"ls did not list the paths"'}
items: |
  [select(.read) | .repos[] | {name} + if .there then ok("is there") else crit("is gone: is its disk mounted?") end]
ok: 'if .repos == [] then "no repository is on this host" else "\(.repos | map(.name) | join(", ")) is there" end'
