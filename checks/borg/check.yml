title: Borg backups
system: BorgBackup
list: 1
about: >
  How old the newest archive of each series in a borg repository (1.1 to 1.4) is. A series is the part of an archive's
  name before the date. The check runs on the host that has the passphrase.
applies: {tags: [borg]}
every: 6h # each run wakes the disk of the repository
view: backups
params:
  borg_repo: {type: text, required: true, help: the repository}
  borg_passcommand: {type: text, default: /bin/false,
    help: a program that prints the passphrase; root runs it without arguments}
  borg_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  borg_series: {type: list, help: series that must exist}
  borg_ignore: {type: list, help: series that are no longer made}
commands:
  list:
    argv: [/usr/bin/env, TZ=UTC, "BORG_PASSCOMMAND={borg_passcommand}",
      BORG_RELOCATED_REPO_ACCESS_IS_OK=yes, BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes,
      /usr/bin/borg, --bypass-lock, list, --json, "{borg_repo}"]
    sudo: true
    present: /usr/bin/borg
    exits: [0, 1, 2]
    read: {kind: json, noise: true, empty: true}
    cap: 8M
    timeout: 60s
  info:
    argv: [/usr/bin/env, TZ=UTC, "BORG_PASSCOMMAND={borg_passcommand}",
      BORG_RELOCATED_REPO_ACCESS_IS_OK=yes, BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes,
      /usr/bin/borg, --bypass-lock, info, --json, "{borg_repo}"]
    sudo: true
    optional: true
    present: /usr/bin/borg
    exits: [0, 1]
    read: {kind: json, noise: true}
    timeout: 60s
logs:
  journal:
    argv: [/usr/bin/journalctl, -q, --no-pager, --no-hostname, -o, with-unit, -n, "5000",
      SYSLOG_FACILITY=1, SYSLOG_FACILITY=3, SYSLOG_FACILITY=9] # user, daemon, cron
    sudo: true
    present: /usr/bin/journalctl
    cap: 2M
    pick: [borg, borgmatic]
facts: |
  # The part before the date: "nas" of "nas-2026-11-22", "vm-1001" of "vm-1001-20261122"
  def series: split("_") | join("-") | split("-") as $parts
    | ([range($parts | length) | select($parts[.][0:4] | num | . >= 2000 and . < 2100)] | first) as $date
    | $parts[:$date] | join("-") | if . == "" then "all" else . end;
  [.list.value | objects | .archives[]? | {series: (.name | series), at: (.time + "Z" | epoch)}] as $archives
  | {listed: (.list.value | type == "object"), failed: (.list.exit == 2), said: (.list.stderr | lines[0]),
     bad_passphrase: (.list.stderr // "" | contains("BORG_PASS")),
     archives: ($archives | length), size: .info.value.cache.stats.unique_csize,
     limit: ($params.borg_hours * 3600), missing: (($params.borg_series | list) - [$archives[].series]),
     series: [$archives | group_by(.series)[] | {name: .[0].series, newest: (map(.at) | max),
         days: (map(.at) | backup_days)}
       | select(.name | one_of($params.borg_ignore) | not)]}
rules:
  - when: .failed and (.bad_passphrase | not)
    state: crit
    say: '"the repository is missing or cannot be opened\(.said | after_colon)"'
  - when: .failed and .bad_passphrase
    state: unknown
    say: '"borg has no valid passphrase: check borg_passcommand"'
  - when: .listed or .failed | not
    state: unknown
    say: '"borg printed no list of archives\(.said | after_colon)"'
  - when: .listed and .archives == 0
    state: crit
    say: '"the repository has no archives"'
  - when: .archives > 0 and .missing != []
    state: crit
    say: '"no archive of \(.missing | join(", "))"'
  - when: .archives > 0 and .series == []
    state: unknown
    say: '"all series are ignored: check borg_ignore"'
items: |
  .limit as $limit
  | [(.series[] | {name, last: .newest, days} + backup_age(.newest; $limit; $now)),
     (select(.archives > 0) | .missing[] | {name: tostring, last: "never", told: true} + crit("no archive"))
     | .by = "borg"]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - name: backup
    unit: time
    view: fleet
    position: 60
    help: the newest backup of the series that has waited longest
    value: >
      if .listed | not then null elif .archives == 0 or .missing != [] then "never" else [.series[].newest] | min end
ok: >
  "\(.archives | count_text("archive"; "archives")) in \(.series | length
    | count_text("series"; "series")), the newest of each less than \(.limit | age_text) old"
metrics:
  - {name: archives, unit: count, value: 'if .listed then .archives else null end'}
  - {name: age, unit: seconds, value: 'if .missing == [] then $now - ([.series[].newest] | min) else null end'}
  - {name: size, unit: bytes, value: .size}
valid_until: '[.limit + 1 + .series[].newest] | next_time($now; 900)'
detect: {paths: [/usr/bin/borg], script: detect.sh}
