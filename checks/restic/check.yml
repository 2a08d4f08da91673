title: Restic backups
system: restic
list: 1
about: >
  How old the newest restic snapshot (restic 0.14 or later) of each host and set of paths is, and, from restic 0.17 on,
  whether it is empty or far smaller than those before, as when a disk was not mounted. The check opens a repository under
  its declared account, with a password and settings that never leave the host. An empty snapshot made by an older restic,
  such as Debian 12's, counts as fresh. The check notices when a local repository has lost all its pack files, but not when it
  has lost only some: the check backup-test does.
applies: {tags: [restic, backup]}
every: 6h # each run wakes the disk of the repository
view: backups
params:
  restic_repos:
    type: list
    required: true
    help: the repositories, without any password in their names
    keys:
      user: {type: text, default: root, help: the account that opens it}
      test_gb: {type: number, unit: count, help: how many gigabytes the check backup-test may read in a day}
      env_file: {type: text, default: "-", help: a file or script whose NAME=value lines have its password and settings}
      password_file: {type: text, default: "-", help: a file that has only its password}
      hours: {type: number, unit: hours, help: "how old its newest backup may be, if not as for the others"}
  backup_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  backup_hosts: {type: list, help: hosts that must have a snapshot in one of them}
  backup_ignore: {type: list, help: "what is no longer backed up, each HOST:PATH,PATH"}
commands:
  snapshots:
    each: restic_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-backup, "{each}", "{each.env_file}", "{each.password_file}",
      restic, --no-cache, --no-lock, snapshots, --json]
    sudo: true
    exits: [0, 1, 10, 11, 12, 125]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 60s
  # Snapshots can be listed without their data. `restic list packs` would print megabytes.
  data:
    each: restic_repos
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{each.user}",
      /usr/local/lib/opsdeck/opsdeck-query, restic-data, "{each}"]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
logs: journal *restic* *backup*
facts: |
  def repository($data): [.value[]? | {host: .hostname, set: "\(.hostname):\(.paths | join(","))", at: (.time | epoch),
       files: .summary.total_files_processed, bytes: .summary.total_bytes_processed}] as $all
    | (.stderr | lines | map(select(. != "") | . as $line | [try fromjson.message][0] // $line | lines[0])) as $errors
    | ([$errors[] | select(contains("Fatal:"))][0] // $errors[0] // "exit status \(.exit)") as $failure
    | ($errors | map(select(startswith("could not load snapshot"))) | length) as $unreadable
    | .item as $entry
    | [$all | group_by(.set)[] | sort_by(.at) | map(.at) as $times | {name: .[0].set, newest: last.at, files: last.files,
           bytes: last.bytes, before: (.[-11:-1] | map(.bytes // 0) | max), days: ($times | backup_days)}
         | with_backup_limit($times; [$previous.repos[]?.sets[]]; $entry; $params.backup_hours)
         | select(.name | one_of($params.backup_ignore) | not)] as $sets
    | {name, listed: (.exit == 0), snapshots: ($all | length), sets: $sets, hosts: ([$all[].host] | unique),
       problem: (
         if $all != [] and (.name | startswith("/"))
           and ($data[.name] | .value == [] and (.exit == 0 or (.stderr | contains("No such file")))) then
           crit("nothing can be restored: the directory data/ of the repository is missing or empty")
         elif .exit == 125 then unknown($failure)
         elif $unreadable > 0 then crit("\($unreadable | count_text("snapshot"; "snapshots")) cannot be read: run restic check")
         elif .exit != 0 and any($errors[]; contains("wrong password", "Resolving password", "empty password")) then
           unknown("no valid password: enrol the host to declare a file that has it (\($failure))")
         elif .exit != 0 then crit("the repository is missing or cannot be opened: \($failure)")
         elif $all == [] then crit("the repository has no snapshots") + {last: "never"}
         elif $sets == [] then unknown("all sets of snapshots are ignored: check backup_ignore")
         else null end)};
  (.data.each | list | by_name(.)) as $data | [.snapshots.each[]? | select(.status == "ran") | repository($data)] as $repos
  | {repos: $repos, limit: ([$repos[].sets[].limit] | max), listed: ($repos != [] and all($repos[]; .listed)),
     snapshots: ([$repos[].snapshots] | add // 0), newest: [$repos[].sets[].newest]}
  | .missing = (if .listed and .snapshots > 0 then ($params.backup_hosts | list) - [$repos[].hosts[]] else [] end)
  | .never = (.missing != [] or any($repos[]; .listed and .snapshots == 0))
items: |
  [(.repos[] | backup_items($params.restic_repos;
        .sets[] | backup_age(.newest; .limit; $now) as $age | {name, last: .newest, days, size: .bytes} +
        if $age.state != "ok" then $age
        elif .files == 0 then crit("the newest snapshot is empty: is everything mounted?")
        elif .bytes != null and .before >= 1048576 and .bytes < .before / 10 then
          warn("the newest snapshot has only \(.bytes | bytes_text), those before up to \(.before | bytes_text)")
        else $age end)),
     (.missing[] | {name: tostring, last: "never"} + crit("no snapshot")) | .by = "restic"]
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
    value: if .never then "never" else .newest | min end
ok: >
  "\(.snapshots | count_text("snapshot"; "snapshots")) in \(.newest | length
    | count_text("set"; "sets")), the newest of each less than \(.limit | age_text) old"
metrics:
  - {name: snapshots, unit: count, value: 'if .listed then .snapshots else null end'}
  - {name: age, unit: seconds, value: 'if .listed and (.never | not) then $now - (.newest | min) else null end'}
valid_until: '[.repos[].sets[] | .limit + 1 + .newest] | next_time($now; 900)'
detect: {paths: [/usr/bin/restic, /usr/local/bin/restic], script: detect.sh}
