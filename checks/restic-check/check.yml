title: Restic repository
system: restic
list: 1
about: >
  The structure of a restic repository, once a day: `restic check` reads its indexes, packs and trees, but not the data
  in the packs. If that takes too long on a large repository, leave the check out with the host's `without`.
applies: {tags: [restic-check]}
every: 24h
view: backups
params:
  restic_repo: {type: text, required: true, help: the repository}
  restic_password_file: {type: text, required: true, help: the file with the repository's password}
commands:
  check:
    argv: [/usr/bin/restic, -r, "{restic_repo}", --password-file, "{restic_password_file}", --no-lock, check]
    sudo: true
    present: /usr/bin/restic
    exits: [0, 1, 10, 11, 12]
    read: {kind: lines, empty: true}
    timeout: 10m
    cap: 1M
facts: |
  (.check.value + (.check.stderr | lines)) as $lines
  | {sound: (.check.exit == 0 and any($lines[]; startswith("no errors were found"))),
     damaged: any($lines[]; contains("repository contains errors")),
     missing: (.check.exit == 10 or any($lines[]; contains("unable to open config file", "unable to open repo"))),
     # "pack 31f2dd96...: unexpected file size: got 0, expected 147"
     packs: ([$lines[] | select(startswith("pack ") and (contains("not referenced") | not)) | words[1]] | unique),
     # "[0:00] 100.00%  2 / 2 snapshots"
     snapshots: ([$lines[] | select(endswith(" snapshots")) | words[-2] | num] | last),
     said: ([$lines[] | select(contains("Fatal:"))] | first)}
rules:
  - when: .damaged
    state: crit
    say: >
      "the repository is damaged"
      + (if .packs == [] then ""
         else ": \(.packs | length | count_text("pack"; "packs")), first \(.packs[0][0:10])" end)
      + ". Write nothing to it"
  - when: .missing
    state: crit
    say: '"the repository is missing or cannot be opened\(.said | after_colon)"'
  - when: .damaged or .missing or .sound | not
    state: unknown
    say: '"restic check did not finish: \(.said // "it printed no result")"'
ok: '"no errors found in \(.snapshots | count_text("snapshot"; "snapshots"))"'
metrics:
  - {name: snapshots, unit: count, value: .snapshots}
  - {name: damaged_packs, unit: count, value: 'if .sound or .damaged then .packs | length else null end'}
