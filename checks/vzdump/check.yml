title: vzdump backups
system: Proxmox VE vzdump
source: "pve-manager 9.2.11: PVE/VZDump.pm"
list: 1
about: >
  The last backup of each guest on this Proxmox VE node, from vzdump's logs and the archives in the dump directory. Guests
  that have left the node do not count.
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
    argv: [/usr/bin/pvesh, get, /nodes/localhost/qemu, --output-format, json]
    sudo: true
    present: /usr/bin/pvesh
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
  containers:
    argv: [/usr/bin/pvesh, get, /nodes/localhost/lxc, --output-format, json]
    sudo: true
    present: /usr/bin/pvesh
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
logs: [journal pvescheduler, journal pvedaemon]
facts: |
  def ids: list | map(tostring);
  def no_dir: .stderr | contains("No such file");
  ($params.vzdump_dir | rtrimstr("/") + "/") as $dir
  | (if .machines.value and .containers.value then .machines.value + .containers.value
       | map({key: (.vmid | tostring), value: {name, template: (.template == 1), unlocked: (.lock == null), uptime}})
       | from_entries
     else null end) as $here
  | (if .dumps | .status == "ran" or no_dir then [$dir + .dumps.value[]?.name] else null end) as $files
  # "/var/log/vzdump/qemu-101.log:2026-11-22 02:00:03 INFO: creating vzdump archive '/var/lib/vz/dump/...'"
  # "/var/log/vzdump/qemu-101.log:2026-11-22 02:01:44 INFO: Finished Backup of VM 101 (00:01:41)"
  | (reduce .log.value[]? as $line ({}; .[$line | split(":")[0] | split("/")[-1]] += ($line
      | if contains(" Backup of VM ") then
          {result: (split(" Backup of VM ")[0] | words[-1]), why: (split(" failed - ")[1:] | join(" failed - "))}
        elif $files != null and contains("archive '\($dir)") then {lost: (split("'")[1] | one_of($files) | not)}
        elif contains("archive '") then {elsewhere: true}
        else {} end))) as $runs
  | [.logs.value[]? | select(.name | endswith(".log"))
     | {id: (.name[:-4] | split("-")[-1]), logged: (.at | num)} + $runs[.name]] as $logs
  | [.dumps.value[]? | select(.name | startswith("vzdump-") and (contains(".vma") or contains(".tar") or endswith(".tgz")))
     | select(.name | endswith(".notes") or endswith(".protected") or endswith(".dat") | not)
     | {id: (.name | split("-")[2]), at: (.at | num), size: (.size | num)}] as $archives
  | ($params.vzdump_hours * 3600) as $limit
  # After a long pause, the previous facts may have missed a backup.
  | [$previous | select($now - (.judged // 0) < $limit / 2) | .guests[]] as $known
  | {limit: $limit, judged: $now, read: (.log.status == "ran" and .logs.status == "ran"),
     # The first backup creates the directory of the logs.
     error: ([.log, .logs | select(.exit == 2 and ($here == null or (no_dir | not))) | last_error] | first),
     lost_dir: (is_set($params; "vzdump_dir") and (.dumps | no_dir)),
     here: (if $here then ($here | with_entries(select(.value.template | not)) | keys)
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
       # The dump directory tells nothing about backups to another storage.
       | [select(.elsewhere | not) | $archives[] | select(.id == $id)] as $own
       | if $own == [] then . else .size = ($own | max_by(.at).size) | .days = ($own | map(.at) | backup_days) end
       # A new run overwrites the log, so remember the last result. An old archive in the dump directory says nothing
       # about backups to another storage.
       | if .result != "Starting" then . else ($known | map(select(.id == $id))[0]) as $last
           | . + ($last | {failed, why}) | .at = ([$last.at, (select(.elsewhere | not) | .at)] | max) end]}
  # Facts that are too large are not kept, and the last results would be forgotten.
  | if (.guests | length) > 100 then .guests |= map(del(.days)) else . end
  | .read = (.read and .error == null)
  | .missing = ($params.vzdump_guests | ids) - [.guests[].id]
  # Guests without a log or an archive, each with the earliest time at which it is known to have been on this node.
  | .waiting = if .read and .here then [(.here - [.guests[].id] - .missing)[]
      | {key: ., value: ($previous.waiting[.] // ($now - ($here[.].uptime // 0)))}] | from_entries
    else $previous.waiting // {} end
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
items: |
  def guest($id): {name: "guest \($id)", id: "guest/\($id)"};
  .limit as $limit
  # Without a time, a backup may still exist on another storage: each run overwrites the log.
  | [select(.read) | .guests[] | guest(.id) + {guest: .name, by: "vzdump", last: .at, days, size}
     + if .failed then crit("failed: \(.why[:160])")
       # A running backup locks its guest, except at its very start and end.
       elif .result == "Starting" and $now - .logged > (if .unlocked then 3600 else $limit end) then
         crit("the last backup did not finish")
       elif .result == "Starting" and (.at == null or .template or $now - .at <= $limit) then ok("being backed up")
       elif .at == null then crit(if .lost then "its archive is missing" else "its log shows no finished backup" end)
       elif .template then ok("template, backed up \(.at | todate)")
       else backup_age(.at; $limit; $now) end]
  + [select(.read and .guests != []) | .waiting | to_entries[] | guest(.key) + {last: "never"}
     + if $now - .value > $limit then warn("never backed up on this node") else ok("waits for its first backup") end]
  + [select(.read) | .missing[] | guest(.) + {by: "vzdump", last: "never", in_summary: true} + crit("no backup")]
  | map(.backup = .last)
columns:
  - {name: guest, position: 5, help: the name of the guest}
  - {name: by, position: 35, help: what makes the backups}
  - {name: last, unit: time, position: 20, help: "when the newest backup was made, or a job last ran"}
  - {name: days, unit: days, position: 30, help: the days of the last two weeks that have a backup}
  - {name: size, unit: bytes, position: 40, help: the size of the newest backup}
  - {name: backup, unit: time, view: guests, position: 60, help: when the newest backup of the guest was made}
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
      [.guests[] | select(.template | not) | .at] as $times
      | if .missing == [] and ($times | min) != null then $now - ($times | min) else null end
valid_until: '[.limit + 1 + .guests[].at] | next_time($now; 900)'
detect: {paths: [/usr/bin/vzdump]}
