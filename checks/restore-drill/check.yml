title: Restore drill
system: restore drill
list: 1
about: >
  When a backup was last restored and looked at. Whoever does it appends a line to a file: a date (2026-11-22 or
  2026-11-22T09:00:00Z), ok or failed, and what was restored.
applies: {tags: [restore-drill]}
every: 1h
view: backups
detect: {paths: [/var/lib/opsdeck/restore-drill]}
params:
  restore_drill_file: {type: text, default: /var/lib/opsdeck/restore-drill, help: the file in which drills are noted}
  restore_drill_days: {type: number, unit: days, default: 90, metric: last_drill,
    help: how old the last drill may be}
commands:
  stamp:
    argv: [/usr/bin/tail, -n, "20", "{restore_drill_file}"]
    exits: [0, 1]
    read: {type: lines, empty: true}
facts: |
  [.stamp.value[]? | select(startswith("#") | not) | words as $words
   | {at: ($words[0] | epoch // (. + "T00:00:00Z" | epoch)), what: ($words[2:] | join(" ")),
      failed: ($words[1] // "" | ascii_downcase | startswith("fail"))}] as $drills
  | {exit: .stamp.exit, missing: (.stamp.stderr | contains("No such file")), last: $drills[-1],
     had_drills: ($drills != [] or $previous.had_drills == true),
     good: ([$drills[] | select(.failed | not) | .at] | max), limit: ($params.restore_drill_days * 86400)}
rules:
  - when: .had_drills and .last == null and (.missing or .exit == 0)
    state: crit
    say: '"the record of drills has vanished: restore a backup, and record the date"'
  - when: .exit == 1 and .missing and (.had_drills | not)
    state: warn
    say: '"no restore drill on record: restore a backup, and record the date"'
  - when: .exit == 1 and (.missing | not)
    state: unknown
    say: '"the record of drills cannot be read: is it readable for opsdeck-check?"'
  - when: .exit == 0 and .last == null and (.had_drills | not)
    state: warn
    say: '"the record of drills is empty"'
  - when: .last != null and .last.at == null
    state: unknown
    say: '"the last line of the record does not start with a date"'
  - when: .last.at != null and .last.failed
    state: crit
    say: '"the restore drill of \(.last.at | todate[:10]) failed: \(.last.what)"'
  - when: .last.at > $now + 86400
    state: warn
    say: '"the last drill is dated in the future: \(.last.at | todate[:10])"'
  - when: .last.at != null and .good != null and $now - .good > .limit
    state: warn
    say: '"the last successful drill was on \(.good | todate[:10]), more than \(.limit / 86400) days ago"'
items: |
  [select(.last.at != null) | {name: "restore drill", restored: (.good // "never"), in_summary: true}
   + if .last.failed then crit("failed\(.last.what | select(. != "") // null | after_colon)")
     elif .last.at > $now + 86400 then warn("dated in the future")
     elif $now - .good > .limit then warn("more than \(.limit / 86400) days ago")
     else ok(.last.what) end]
columns:
  - {name: restored, unit: time, position: 60, help: when a backup was last restored successfully}
ok: '"last drill on \(.last.at | todate[:10])\(if .last.what == "" then "" else ": \(.last.what)" end)"'
metrics:
  - {name: last_drill, unit: seconds, value: $now - .good}
valid_until: '[.limit + 1 + .good] | next_time($now; 3600)'
