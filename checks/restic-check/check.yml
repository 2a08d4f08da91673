title: Restic repository
system: restic
list: 1
about: >
  The structure of restic repositories, once a day: `restic check` reads its indexes, packs and trees, but not the data
  in the packs. If that takes too long on a large repository, leave the check out with the host's `without`.
applies: {tags: [restic-check]}
every: 24h
view: backups
params:
  restic_repos:
    type: list
    required: true
    help: the repositories, without any password in their names
    keys:
      user: {type: text, default: root, help: the account that opens it}
      env_file: {type: text, default: "-", help: a file or script whose NAME=value lines have its password and settings}
      password_file: {type: text, default: "-", help: a file that has only its password}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
commands:
  check:
    each: restic_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-backup, "{each}", "{each.env_file}", "{each.password_file}",
      restic, --no-lock, check]
    sudo: true
    exits: [0, 1, 10, 11, 12, 125]
    read: {type: lines, empty: true}
    timeout: 10m
    cap: 1M
facts: |
  [.check.each[]? | select(.status == "ran") | (.value + (.stderr | lines)) as $lines
   | {name, sound: (.exit == 0 and any($lines[]; startswith("no errors were found"))),
      damaged: any($lines[]; contains("repository contains errors")),
      missing: (.exit == 10 or any($lines[]; contains("unable to open config file", "unable to open repo"))),
      # "pack 31f2dd96...: unexpected file size: got 0, expected 147"
      packs: ([$lines[] | select(startswith("pack ") and (contains("not referenced") | not)) | words[1]] | unique),
      # "[0:00] 100.00%  2 / 2 snapshots"
      snapshots: ([$lines[] | select(endswith(" snapshots")) | words[-2] | num] | last),
      said: ([$lines[] | select(contains("Fatal:"))][0] // (select(.exit == 125) | $lines[0]) // null)}]
  | {repos: ., snapshots: (map(.snapshots) | add)}
items: |
  [.repos[] | {name, by: "restic check"} + if .damaged then crit("the repository is damaged"
       + (if .packs == [] then "" else ": \(.packs | length | count_text("pack"; "packs")), first \(.packs[0][0:10])" end)
       + ". Write nothing to it")
     elif .missing then crit("the repository is missing or cannot be opened\(.said | after_colon)")
     elif .sound then ok("no errors found")
     else unknown("restic check did not finish: \(.said // "it printed no result")") end]
columns:
  - {name: by, position: 35, help: what makes the backups}
ok: '"no errors found in \(.snapshots | count_text("snapshot"; "snapshots"))"'
metrics:
  - {name: snapshots, unit: count, value: .snapshots}
  - {name: damaged_packs, unit: count, value: 'if all(.repos[]; .sound or .damaged) then [.repos[].packs[]] | length else null end'}
