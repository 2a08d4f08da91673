title: Borg backups
system: BorgBackup
list: 1
about: >
  Whether the newest archive of each series in borg repositories (1.1 to 1.4) is late by its own schedule, empty, or much
  smaller than those before. A series is an archive's name without the date. The check opens a repository under
  its declared account, with a passphrase and settings that never leave the host.
roles: [independent]
applies: {tags: [borg]}
every: 343m # each run wakes the repository's disk; whole hours could always meet the lock of an hourly job
view: backups
params:
  borg_repos:
    type: list
    required: true
    help: the repositories, without any password in their names
    keys:
      user: {type: text, default: root, help: the account that opens it}
      test_gb: {type: number, unit: count, help: how many gigabytes the check backup-test may read in a day}
      env_file: {type: text, default: "-", help: a file or script whose NAME=value lines have its password and settings}
      password_file: {type: text, default: "-", help: a file that has only its password}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
  borg_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  borg_series: {type: list, help: series that must be in one of them}
  borg_ignore: {type: list, help: series that are no longer made}
commands:
  list:
    each: borg_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-backup, "{each}", "{each.env_file}", "{each.password_file}",
      borg, --bypass-lock, list, --json]
    sudo: true
    exits: [0, 1, 2, 75, 125]
    read: {type: json, noise: true, empty: true}
    cap: 8M
    timeout: 60s
  # The totals that archives record. This needs borg 1.2 and its Python modules.
  info:
    each: borg_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-backup, "{each}", "{each.env_file}", "{each.password_file}", borg, info, --json]
    sudo: true
    optional: true
    read: {type: json, empty: true}
    timeout: 60s
  # The sums of their lists of files. This works with any borg, but gives up on a long or slow list.
  sizes:
    each: borg_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-backup, "{each}", "{each.env_file}", "{each.password_file}", borg, sizes]
    sudo: true
    optional: true
    read: {type: lines, empty: true}
    timeout: 120s
logs: journal *borg* *backup*
facts: |
  # The parts that are no date: "nas" of "nas-2026-11-22", "nas-etc" of "nas-20261122-etc".
  def series: [split("_") | join("-") | split("*")[] | ltrimstr("-") | rtrimstr("-") | ltrimstr(".") | rtrimstr(".")] | join_nonempty("-");
  # The part of an archive's name before "-YEAR". Earlier versions named series so, and borg_series and borg_ignore still may.
  def prefix: .path | split("_") | join("-") | split("-") as $parts
    | ([range($parts | length) | select($parts[.][0:4] | num | . >= 2000 and . < 2100)] | first) as $date
    | $parts[:$date] | join("-") | if . == "" then "all" else . end;
  # A single archive with a remark or an ID after its date belongs to the series of its prefix.
  def join_remarks: group_by(.series) | map(.[0].series) as $names | [$previous.series[]?.name] as $known
    | [.[] | if length > 1 or (.[0].series | one_of($known)) then .[]
        else .[0] | prefix as $prefix
          | if ($prefix | one_of($names)) or (.series | startswith($prefix) and (ltrimstr($prefix) | test("[0-9]{3}"))) then
              .series = $prefix
            else . end end];
  def is_ignored: ($params.borg_ignore | list) != [] and (prefix | one_of($params.borg_ignore));
  # borg is not started while a job writes to the repository, so the previous facts stand, and grow old.
  def locked_repository: .name as $name | [$previous.repos[]? | select(.name == $name)][0] as $old
    | {name, archives: ($old.archives // 0), has: (($params.borg_series | list) - ($previous.missing | list)),
       series: [$previous.series[]? | select(.repository == $name and (.name | one_of($params.borg_ignore) | not)) | .running = true],
       problem: $old.problem, locked_since: ($old.locked_since // $now)}
    | .listed = (.series != []);
  # A map from the names of archives to their recorded sizes. These include metadata, and so are never 0 by themselves.
  def recorded_sizes: [.value | objects | .archives[]?] | by_name(.stats | if .nfiles == 0 then 0 else .original_size end);
  # Use the recorded size of an archive whose list was not read to its end.
  def or_recorded($size): if .partial != false and $size > .size then . + {size: $size, partial: false} else . end;
  def repository($sizes; $recorded): . as $repository | ($sizes | backup_measured) as $measured
    # borg 1.1 also lists the checkpoints of backups that did not finish.
    | [.value | objects | .archives[]? | select(.name | contains(".checkpoint") | not)
       | {path: .name, at: (.time + "Z" | epoch)} + $measured[.id // ""] | or_recorded($recorded[.path])] as $archives
    | ($archives | backup_named(series) | join_remarks | backup_groups($previous)) as $groups
    | {name, archives: ($archives | length), has: [$groups[] | .name, (.backups | max_by(.at) | prefix)],
       series: [$groups[] | select((.name | one_of($params.borg_ignore)) or all(.backups[]; is_ignored) | not)
         | .running = ($sizes.value | list | holds("locked")) | .sized = ($sizes != null) | backup_in($repository; $params.borg_repos)
         | backup_series($previous; $params.borg_hours; $params.opsdeck_excepted)],
       listed: (.value | type == "object")} as $read
    | (.stderr | lines[0] | after_colon) as $said
    | $read + {problem: (
        if .exit == 125 then unknown(.stderr | lines[0] // "it was not opened")
        elif .exit == 2 and (.stderr // "" | contains("BORG_PASS")) then
          unknown("no valid passphrase: enrol the host to declare a file that has it")
        elif .exit == 2 then crit("the repository is missing or cannot be opened\($said)")
        elif $read.listed | not then unknown("borg printed no list of archives\($said)")
        elif $archives == [] then crit("the repository has no archives") + {last: "never"}
        elif $read.series == [] then unknown("all series are ignored: check borg_ignore")
        else null end)};
  (.sizes.each | list | by_name(.)) as $sizes | (.info.each | list | by_name(recorded_sizes)) as $recorded
  | [.list.each[]? | select(.status == "ran")
     | if .exit == 75 then locked_repository else repository($sizes[.name]; $recorded[.name]) end] as $repos
  | [.info.each[]? | select(.value.encryption.mode? // "" | tostring | startswith("keyfile")).name] as $keyfiles
  | {repos: ($repos | map({name, problem, archives, locked_since} + if .name | IN($keyfiles[]) then {keyfile: true} else {} end)), series: [$repos[].series[]],
     listed: ($repos != [] and all($repos[]; .listed)),
     archives: ([$repos[].archives] | add // 0)}
  | .missing = (if .listed and .archives > 0 then ($params.borg_series | list) - [$repos[].has[]] else [] end)
  | .never = (.missing != [] or any($repos[]; .listed and .archives == 0))
  | backup_facts($previous)
items: |
  def long_lock: select($now - (.locked_since // $now) > 86400)
    | warn("locked at every check since \(.locked_since | todate): a job hangs, or has left its lock behind");
  def own_key: select(.keyfile)
    | suggestion("only this host has its key, unless you keep what `borg key export` prints; then add an exception");
  [(.repos[] | {name} + (.problem // long_lock // own_key)), backup_items($now),
     (.missing[] | {name: tostring, last: "never"} + crit("no archive")) | .by = "borg"]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - name: backup
    unit: time
    view: fleet
    position: 35
    help: the newest backup of the series that has waited longest
    value: if .never then "never" else backup_oldest end
ok: >
  if .series == [] then "not read yet: a job is writing to the repository"
  else "\(.archives | count_text("archive"; "archives")) in \(.series | length
    | count_text("series"; "series")), \(backup_all_fresh)" end
metrics:
  - {name: archives, unit: count, value: 'if .listed then .archives else null end'}
  - {name: age, unit: seconds, value: 'if .listed and (.never | not) then $now - backup_oldest else null end'}
valid_until: backup_next_due($now)
detect: {paths: [/usr/bin/borg, /usr/local/bin/borg], script: detect.sh}
