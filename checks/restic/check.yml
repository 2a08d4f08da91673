title: Restic backups
system: restic
list: 1
about: >
  How old the newest restic snapshot (restic 0.14 or later) of each host and set of paths is, and, from restic 0.17 on,
  whether it is empty or far smaller than those before, as when a disk was not mounted. The check runs on the host that
  has the repository's password. An empty snapshot made by an older restic, such as Debian 12's, counts as fresh. The
  check notices when a local repository has lost all its pack files, but not when it has lost only some: for that, give
  the host the tag restic-check.
applies: {tags: [backup, restic]}
every: 6h # each run wakes the disk of the repository
view: backups
params:
  restic_repo: {type: text, required: true, help: the repository}
  restic_password_file: {type: text, required: true, help: the file with the repository's password}
  backup_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  backup_hosts: {type: list, help: hosts that must have a snapshot}
  backup_ignore: {type: list, help: "what is no longer backed up, each HOST:PATH,PATH"}
commands:
  snapshots:
    argv: [/usr/bin/restic, -r, "{restic_repo}", --password-file, "{restic_password_file}",
      --no-cache, --no-lock, snapshots, --json]
    sudo: true
    present: /usr/bin/restic
    exits: [0, 1, 10, 11, 12]
    read: {kind: json, empty: true}
    cap: 8M
    timeout: 60s
  # Snapshots can be listed without their data. `restic list packs` would print megabytes.
  data:
    argv: [/usr/bin/find, "{restic_repo}/data/", -not, -type, d, -print, -quit]
    sudo: true
    optional: true
    present: /usr/bin/restic
    exits: [0, 1]
    read: {kind: lines, empty: true}
logs:
  journal:
    argv: [/usr/bin/journalctl, -q, --no-pager, --no-hostname, -o, with-unit, -n, "5000",
      SYSLOG_FACILITY=1, SYSLOG_FACILITY=3, SYSLOG_FACILITY=9] # user, daemon, cron
    sudo: true
    present: /usr/bin/journalctl
    cap: 2M
    pick: [restic, resticprofile, autorestic]
facts: |
  [.snapshots.value[]? | {host: .hostname, set: "\(.hostname):\(.paths | join(","))", at: (.time | epoch),
     files: .summary.total_files_processed, bytes: .summary.total_bytes_processed}] as $all
  | (.snapshots.stderr | lines | map(select(. != "") | . as $line | [try fromjson.message][0] // $line | lines[0]))
    as $errors
  | {failed: (if .snapshots.exit == 0 then null
       else [$errors[] | select(contains("Fatal:"))][0] // $errors[0] // "exit status \(.snapshots.exit)" end),
     bad_password: any($errors[]; contains("wrong password", "Resolving password", "empty password")),
     no_data: (($params.restic_repo // "" | startswith("/"))
       and (.data | .value == [] and (.exit == 0 or (.stderr | contains("No such file"))))),
     unreadable: ($errors | map(select(startswith("could not load snapshot"))) | length),
     snapshots: ($all | length), missing: (($params.backup_hosts | list) - [$all[].host]),
     limit: ($params.backup_hours * 3600),
     sets: [$all | group_by(.set)[] | sort_by(.at) | {name: .[0].set, newest: last.at, files: last.files,
         bytes: last.bytes, before: (.[-11:-1] | map(.bytes // 0) | max), days: (map(.at) | backup_days)}
       | select(.name | one_of($params.backup_ignore) | not)]}
rules:
  - when: .snapshots > 0 and .no_data
    state: crit
    say: '"nothing can be restored: the folder data/ of the repository is missing or empty"'
  - when: .unreadable > 0
    state: crit
    say: '"\(.unreadable | count_text("snapshot"; "snapshots")) cannot be read: run restic check"'
  - when: .failed != null and (.bad_password | not)
    state: crit
    say: '"the repository is missing or cannot be opened: \(.failed)"'
  - when: .failed != null and .bad_password
    state: unknown
    say: '"restic could not read the repository: \(.failed)"'
  - when: .failed == null and .snapshots == 0
    state: crit
    say: '"the repository has no snapshots"'
  - when: .snapshots > 0 and .missing != []
    state: crit
    say: '"no snapshot of \(.missing | join(", "))"'
  - when: .snapshots > 0 and .sets == []
    state: unknown
    say: '"all sets of snapshots are ignored: check backup_ignore"'
items: |
  .limit as $limit
  | [.sets[] | backup_age(.newest; $limit; $now) as $age | {name, by: "restic", last: .newest, days, size: .bytes} +
    if $age.state != "ok" then $age
    elif .files == 0 then crit("the newest snapshot is empty: is everything mounted?")
    elif .bytes != null and .before >= 1048576 and .bytes < .before / 10 then
      warn("the newest snapshot has only \(.bytes | bytes_text), those before up to \(.before | bytes_text)")
    else $age end]
  + [select(.snapshots > 0) | .missing[]
     | {name: tostring, by: "restic", last: "never", told: true} + crit("no snapshot")]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - name: backup
    unit: time
    view: fleet
    position: 60
    help: the newest backup of the series that has waited longest
    value: >
      if .snapshots == 0 and .failed != null then null elif .snapshots == 0 or .missing != [] then "never"
      else [.sets[].newest] | min end
ok: >
  "\(.snapshots | count_text("snapshot"; "snapshots")) in \(.sets | length
    | count_text("set"; "sets")), the newest of each less than \(.limit | age_text) old"
metrics:
  - {name: snapshots, unit: count, value: 'if .failed == null then .snapshots else null end'}
  - {name: age, unit: seconds, value: 'if .missing == [] then $now - ([.sets[].newest] | min) else null end'}
valid_until: '[.limit + 1 + .sets[].newest] | next_time($now; 900)'
detect: {paths: [/usr/bin/restic], script: detect.sh}
