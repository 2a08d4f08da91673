title: vzdump backups
system: Proxmox VE vzdump
source: "pve-manager 9.2.11: PVE/VZDump.pm"
list: 1
about: >
  The last backup of each guest on this Proxmox VE node, from vzdump's logs and the archives in the dump directory. Its age
  is held against the schedules of the guest's jobs, and its size against earlier archives. Guests
  that have left the node do not count.
roles: [independent]
applies: {tags: [vzdump]}
every: 15m
view: backups
params:
  vzdump_hours: {type: number, unit: hours, default: 26, metric: age, help: how old the newest backup may be}
  vzdump_ignore: {type: list, help: ids of guests that need no backup}
  proxmox_not_backed_up: {type: list, help: ids of guests that need no backup}
  vzdump_guests: {type: list, help: ids of guests that must have a backup here}
  vzdump_dir: {type: text, default: /var/lib/vz/dump, help: the directory with the dumps}
commands:
  log:
    argv: [/usr/bin/grep, -ar, -e, Backup, -e, creating, /var/log/vzdump]
    sudo: true
    exits: [0, 1, 2]
    read: {type: lines, empty: true}
    cap: 2M
    timeout: 20s
  logs:
    argv: [/usr/bin/ls, -ln, --time-style=+%s, /var/log/vzdump]
    sudo: true
    exits: [0, 2]
    read: {type: table, header: true, columns: [mode, links, user, group, size, at, name], empty: true}
  dumps:
    argv: [/usr/bin/ls, -ln, --time-style=+%s, "{vzdump_dir}"]
    sudo: true
    optional: true
    read: {type: table, header: true, columns: [mode, links, user, group, size, at, name], empty: true}
    cap: 1M
  machines:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/qemu, --full, "1"]
    sudo: true
    present: /usr/bin/pvesh
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
  containers:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/lxc]
    sudo: true
    present: /usr/bin/pvesh
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
  jobs:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /cluster/backup]
    sudo: true
    optional: true
    present: /usr/bin/pvesh
    read: {type: json, noise: true}
    timeout: 40s
  pools:
    argv: [/usr/bin/grep, -aw, pool, /etc/pve/user.cfg]
    sudo: true
    optional: true
    present: /usr/bin/pvesh
    exits: [0, 1]
    read: {type: lines, empty: true}
logs: [journal pvescheduler, journal pvedaemon]
facts: |
  def ids: list | map(tostring);
  def no_dir: .stderr // "" | contains("No such file");
  # Whether a field of a calendar event, such as "*", "1,15", "mon..fri" or "1/2", includes a number.
  def includes($n):
    def number: {mon: 1, tue: 2, wed: 3, thu: 4, fri: 5, sat: 6, sun: 7}[.[:3]] // num;
    any(split(",")[]; split("/") as [$range, $step] | ($range | split("..") | map(number)) as [$from, $to]
      | if $step then $n >= ($from // 1) and $n <= ($to // $n) and ($n - ($from // 1)) % ($step | tonumber) == 0
        elif $to == null then $range == "*" or $n == $from
        elif $from <= $to then $from <= $n and $n <= $to
        else $from <= $n or $n <= $to end);
  # Split a job's schedule, "[WEEKDAYS] [[YEAR-]MONTH-DAY] [TIME]". `start` is its first time of day, in seconds.
  def calendar: .schedule // "\(.dow // "") \(.starttime // "")" | ascii_downcase
    | ({weekly: "mon", monthly: "*-1", quarterly: "1/3-1", semiannually: "1,7-1", "semi-annually": "1,7-1", yearly: "1-1",
        annually: "1-1"}[.] // . | words) as $parts
    | ([$parts[] | select(contains("-"))][0] // "*-*" | split("-")) as $date
    | {weekdays: ([$parts[] | select(test("^(mon|tue|wed|thu|fri|sat|sun)"))][0] // "*"), months: $date[-2], days: $date[-1],
       start: ([$parts[] | capture("^(?<hour>[0-9]+)[^:]*:(?<minute>[0-9]*)")
         | (.hour | num) * 3600 + (.minute | num // 0) * 60][0] // 0)};
  # The days from a backup at the local time $at to the next run of a calendar.
  def days_to_next_run($at): . as $calendar
    | def runs: gmtime as [$year, $month, $day, $hour, $minute, $second, $weekday] | $calendar
        | (.weekdays | includes(($weekday + 6) % 7 + 1)) and (.days | includes($day)) and (.months | includes($month + 1));
      1 | until(. > 366 or ($at - $calendar.start + . * 86400 | runs); . + 1) | select(. <= 366);
  # Select the jobs that back up a guest. A job for an unknown pool, or for a node of another name, may do so: it counts only
  # if there is no other.
  def jobs_of($id; $pools):
    def names_guest: . // "" | tostring | split(",") | holds($id);
    map(select(if .pool then $pools[.pool] | . == null or names_guest
               elif .all == 1 then .exclude | names_guest | not
               else .vmid | names_guest end))
    | map(select((.pool == null or $pools[.pool] != null) and (.node == null or .node == $params.name or .vmid))) as $certain
    | if $certain == [] then . else $certain end;
  # The log has local times, so its last line and its modification time give the node's distance from UTC.
  def zone: select(.result == "Finished" and .local and .logged) | (.local - .logged) / 900 | round * 900 | select(fabs <= 50400);
  [.jobs.value[]? | objects | select(.enabled != 0) | .calendar = calendar] as $jobs
  # "pool:NAME:COMMENT:101,102:STORAGES:"
  | ([.pools.value[]? | split(":") | select(.[0] == "pool" and length > 3) | {key: .[1], value: .[3]}] | from_entries) as $pools
  | ($params.vzdump_dir | rtrimstr("/") + "/") as $dir
  | (if .machines.value and .containers.value then .machines.value + .containers.value
       | map({key: (.vmid | tostring), value: {name, template: (.template == 1), unlocked: (.lock == null), uptime, copy_of}})
       | from_entries
     else null end) as $here
  # The logs and archives of a container say nothing about a virtual machine with the same number, and vice versa.
  | ["lxc-\(.machines.value[]?.vmid)", "qemu-\(.containers.value[]?.vmid)"] as $other_kind
  | (if .dumps | .status == "ran" or no_dir then [$dir + .dumps.value[]?.name] else null end) as $files
  # "/var/log/vzdump/qemu-101.log:2026-11-22 02:00:03 INFO: creating vzdump archive '/var/lib/vz/dump/...'"
  # "/var/log/vzdump/qemu-101.log:2026-11-22 02:01:44 INFO: Finished Backup of VM 101 (00:01:41)"
  | (reduce .log.value[]? as $line ({}; .[$line | split(":")[0] | split("/")[-1]] += ($line
      | if contains(" Backup of VM ") then
          {result: (split(" Backup of VM ")[0] | words[-1]), why: (split(" failed - ")[1:] | join(" failed - ")),
           local: (split(".log:")[1] // "" | "\(.[:10])T\(.[11:19])Z" | epoch)}
        elif $files != null and contains("archive '\($dir)") then {lost: (split("'")[1] | one_of($files) | not)}
        elif contains("archive '") then {elsewhere: true}
        else {} end))) as $runs
  | [.logs.value[]? | select(.name // "" | endswith(".log") and (.[:-4] | one_of($other_kind) | not))
     | {id: (.name[:-4] | split("-")[-1]), logged: (.at | num)} + $runs[.name]] as $logs
  | [.dumps.value[]? | select(.name | startswith("vzdump-") and (contains(".vma") or contains(".tar") or endswith(".tgz")))
     | select(.name | endswith(".notes") or endswith(".protected") or endswith(".dat") | not)
     | select(.name | split("-")[1:3] | join("-") | one_of($other_kind) | not)
     | {id: (.name | split("-")[2]), at: (.at | num), size: (.size | num)}] as $archives
  | ($params.vzdump_hours * 3600) as $limit
  # After a long pause, the previous facts may have missed a backup.
  | [$previous | select($now - (.judged // 0) < $limit / 2) | .guests[]] as $known
  | {limit: $limit, judged: $now, read: (.log.status == "ran" and .logs.status == "ran"),
     # The first backup creates the directory of the logs.
     error: ([.log, .logs | select(.exit == 2 and ($here == null or (no_dir | not))) | last_error] | first),
     unlisted_logs: (($runs | length) > 0 and all(.logs.value[]?; .name // "" | endswith(".log") | not)
       or any(.logs.value[]?; .at | num == null)),
     lost_dir: (is_set($params; "vzdump_dir") and (.dumps | no_dir)),
     here: (if $here then ($here | with_entries(select(.value.template or .value.copy_of | not)) | keys)
              - ($params.vzdump_ignore | ids) - ($params.proxmox_not_backed_up | ids)
            else null end),
     archives: ($archives | length), bytes: ($archives | map(.size) | add),
     guests: [($logs + $archives | map(.id) | unique) - ($params.vzdump_ignore | ids) | .[] | . as $id
       | select($here == null or $here[$id] != null or one_of($params.vzdump_guests | ids))
       # An id has two logs if it was used for both a container and a virtual machine.
       | {id: $id} + ($logs | map(select(.id == $id)) | max_by(.logged)) + $here[$id] | del(.uptime)
       | .failed = (.result == "ERROR:")
       | .at = ([(select(.result == "Finished" and (.lost | not)) | .logged), ($archives[] | select(.id == $id) | .at)]
           | max)
       # A new run overwrites the log, so remember the last result. An old archive in the dump directory says nothing
       # about backups to another storage.
       | if .result != "Starting" then . else ($known | map(select(.id == $id))[0]) as $last
           | . + ($last | {failed, why}) | .at = ([$last.at, (select(.elsewhere | not) | .at)] | max) end]}
  | .zone = ([.guests | sort_by(.logged)[] | zone][-1] // $previous.zone // 0) | .zone as $zone
  | .series = [.guests[] | . as $guest
      # The dump directory tells nothing about backups to another storage.
      | [select(.elsewhere | not) | $archives[] | select(.id == $guest.id)] as $own
      | {name: "guest \(.id)", running: (.result == "Starting"),
         backups: ($own + [select(.at > ($own | map(.at + 3600) | max)) | {at}]),
         pause: ([select(.at) | $jobs | jobs_of($guest.id; $pools)[].calendar | days_to_next_run($guest.at + $zone)] | min)}
      | backup_series($previous; $params.vzdump_hours; $params.opsdeck_excepted)
      | .newest = $guest.at | if $own == [] then del(.days) else . end]
  | .guests |= map(del(.local) | with_entries(select(.value)))
  | .read = (.read and .error == null and (.unlisted_logs | not))
  | .missing = ($params.vzdump_guests | ids) - [.guests[].id]
  # Guests without a log or an archive, each with the earliest time at which it is known to have been on this node.
  | .waiting = if .read and .here then [(.here - [.guests[].id] - .missing)[]
      | {key: ., value: ($previous.waiting[.] // ($now - ($here[.].uptime // 0)))}] | from_entries
    else $previous.waiting // {} end
  # How long each of them may have to wait for its job.
  | .first_run = (.waiting | with_entries(. as {key: $id, value: $since}
      | .value = ([$jobs | jobs_of($id; $pools)[].calendar | (days_to_next_run($since + $zone) - 1) * 86400 + $limit] | min)))
  | backup_facts($previous)
rules:
  - when: .error != null
    state: unknown
    say: '"cannot read the logs: \(.error)"'
  - when: .lost_dir
    state: crit
    say: '"the dump directory \($params.vzdump_dir) is missing"'
  - when: .read and .guests == [] and .here != []
    state: crit
    say: '"no log and no archive from vzdump: does it run on this node?"'
  - when: .read and .missing != []
    state: crit
    say: '"no backup of guest \(.missing | join(", "))"'
  - when: (.read | not) and .error == null
    state: unknown
    say: '"cannot read the list of logs in /var/log/vzdump"'
items: |
  def guest($id): {name: "guest \($id)", id: "guest/\($id)"};
  .limit as $limit | (.series | by_name(.)) as $all | .first_run as $first_run
  # Without a time, a backup may still exist on another storage: each run overwrites the log.
  | [select(.read) | .guests[] | $all["guest \(.id)"] as $series | guest(.id) + {guest: .name, by: "vzdump"}
     + if .failed then crit("failed: \(.why[:160])")
       # A running backup locks its guest, except at its very start and end.
       elif .result == "Starting" and $now - .logged > (if .unlocked then 3600 else $limit end) then
         crit("the last backup did not finish")
       elif .result == "Starting" and (.at == null or .template or ($series | backup_verdict($now).state == "ok")) then
         ok("being backed up")
       elif .at == null then crit(if .lost then "its archive is missing" else "its log shows no finished backup" end)
       elif .template then ok("template, backed up \(.at | todate)")
       else $series | backup_verdict($now) end
     | . as $verdict | $series | backup_rows($verdict)]
  + [select(.read and .guests != []) | .waiting | to_entries[] | guest(.key) + {last: "never"}
     + if $now - .value > ($first_run[.key] // $limit) then warn("never backed up on this node") else ok("waits for its first backup") end]
  + [select(.read) | .missing[] | guest(.) + {by: "vzdump", last: "never", in_summary: true} + crit("no backup")]
  | map(.backup = .last)
columns:
  - {name: guest, position: 5, help: the name of the guest}
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - {name: backup, unit: time, view: guests, position: 60, help: when the newest backup of the guest was made}
steps:
  - {guest: "{item}", do: backup}
  - {guest: "{item}", do: schedule}
  - {guest: "{item}", do: restore}
  - {guest: "{item}", do: copy}
ok: >
  if .guests == [] then "no guest on this node needs a backup"
  else "\(.guests | length | count_text("guest"; "guests")) backed up"
    + if .waiting == {} then "" else ", \(.waiting | length) waiting for a first backup" end end
metrics:
  - {name: archives, unit: count, value: 'if .archives > 0 then .archives else null end'}
  - {name: archives_size, unit: bytes, value: .bytes}
  - name: age
    unit: seconds
    value: >
      [.guests[] | select(.template or ("guest \(.id)" | one_of($params.opsdeck_excepted)) | not) | .at] as $times
      | if .missing == [] and ($times | min) != null then $now - ($times | min) else null end
valid_until: backup_next_due($now)
detect: {paths: [/usr/bin/vzdump]}
