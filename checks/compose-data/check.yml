title: Saved data of Compose projects
system: Docker Compose
list: 1
about: >
  Lists the copies that opsdeck has taken before upgrades, and the data that a rollback or revert has set aside.
  Copies expire. The other data stays until an approved step discards it.
applies: {tags: [compose]}
every: 15m
view: backups
commands:
  index:
    argv: [/usr/bin/find, /var/lib/opsdeck-data/index, -name, about, -exec, cat, "{}", +]
    sudo: true
    exits: [0, 1]
    read: {type: lines, empty: true}
facts: |
  {failed: (.index.exit == 1 and (.index.stderr | contains("No such file") | not)),
   sets: [.index.value[]? | words
     | {id: .[0], type: .[1], at: (.[2] | num), kib: (.[3] | num), project: .[5],
        change: (.[4] // "" | split("-")[:2] | join("-"))}]}
  | .failed = (.failed or any(.sets[]; .at == null or .kib == null or .project == null))
rules:
  - when: .failed
    state: unknown
    say: '"cannot read the index in /var/lib/opsdeck-data"'
items: |
  [select(.failed | not) | .sets | sort_by(.id)[] | {name: "\(.project) \(.id)", size: (.kib * 1024)} +
     if .type == "aside" then suggestion("set aside by \(.change): the runbook says how to get it back or discard it")
     elif .type == "copy" then ok("copy from before \(.change), expires on \(.at + 14 * 86400 | todate[:10])")
     else ok("incomplete copy for \(.change)") end]
ok: >
  if .sets == [] then "no saved data"
  else "\(.sets | length | count_text("copy"; "copies")), \([.sets[].kib] | add * 1024 | bytes_text) in all" end
columns:
  - {name: size, unit: bytes, position: 60, help: the size of the saved data}
