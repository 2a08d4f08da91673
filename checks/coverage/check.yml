title: What is not watched
about: >
  Programs on the host that opsdeck has a check for, although the host does not have that check. Each is a suggestion.
system: opsdeck
list: 1
applies: {tags: [coverage]}
every: 1h
detect: {paths: [/bin/ls]}
commands:
  # The server appends the paths under `detect` of all checks.
  paths:
    argv: [/bin/ls, -1dL, --, /]
    exits: [0, 1, 2]
    read: lines
  jobs:
    argv: [/bin/grep, -arsowE, -m, "1", "restic|borg", /etc/crontab, /etc/cron.d, /etc/cron.daily, /etc/systemd/system]
    optional: true
    exits: [0, 1, 2]
    read: {type: lines, empty: true}
  # Here it appends their units.
  units:
    argv: [/usr/bin/systemctl, show, -p, "Id,LoadState,ActiveState,UnitFileState", --]
    optional: true
    exits: any
    read: {type: fields, separator: "=", blocks: true, empty: true}
facts: |
  ([.units.value[]? | select(.Id and .LoadState != "not-found")
    | {key: .Id, value: ((.UnitFileState | IN("disabled", "masked")) and (.ActiveState | IN("inactive", "failed")))}] | from_entries) as $is_off
  | def is_off: [$is_off[.units[]?] | values] | unique == [true];
  (.paths.value | list) as $found
  # "/etc/cron.d/backup:restic"
  | ([.jobs.value[]? | split(":") | select(length == 2) | {key: .[1], value: .[0]}] | from_entries) as $jobs
  # Like the enrolment, take a tag if at least half of its checks find something.
  | {read: ($found | holds("/")),
     tags: [$params.opsdeck_unchosen | list | group_by(.tag)[] | map(.found = [select(is_off | not).paths[] | select(IN($found[]))][0])
       | select((map(select(.found)) | length) * 2 >= length) | map(select(.found))[0] | {check: .name, path: ($jobs[.name] // .found)}]}
rules:
  - {when: .read | not, state: unknown, say: '"ls did not list the paths"'}
items: |
  [.tags[] | {name: .check, enrol: $params.name} + suggestion("this check is off, although the host has \(.path)")]
ok: 'if .tags == [] then "no program was found whose check is off" else "not all is watched" end'
