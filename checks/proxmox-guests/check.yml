title: Proxmox guests
about: >
  Virtual machines and containers of this node that should run and do not. A guest should run if it
  starts at boot, or if the host's param proxmox_guests lists its id or name. Templates do not
  count, nor do the guests in proxmox_guests_ignore. A virtual machine that is paused or frozen is
  always reported. A running guest whose name is not that of a host is a suggestion. It also lists the snapshots
  that opsdeck has taken.
system: Proxmox VE
source: "qemu-server 9.2.6: src/PVE/QemuServer.pm; pve-container 6.1.10: src/PVE/LXC.pm"
list: 2
applies: {tags: [proxmox]}
every: 2m
view: guests
# A guest must still be running after a reboot, a rollback, a restore or a resize.
verify: {within: 5m, stays: 30s, after: guest r*}
detect: {paths: [/usr/bin/pvesh]}
params:
  proxmox_guests: {type: list, help: ids or names of guests that must run}
  proxmox_guests_ignore: {type: list, help: ids or names of guests to leave out}
  proxmox_lock_hours: {type: number, unit: hours, default: 3, help: how long a task such as a backup may keep a guest down}
commands:
  machines:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/qemu, --full, "1"]
    sudo: true
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
  containers:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /nodes/localhost/lxc]
    sudo: true
    read: {type: json, noise: true}
    cap: 2M
    timeout: 40s
  onboot:
    argv: [/usr/bin/grep, -arF, -e, "memory:", -e, "onboot:", /etc/pve/qemu-server, /etc/pve/lxc]
    sudo: true
    exits: [0, 1, 2]
    read: {type: lines, empty: true}
    cap: 1M
  configs:
    argv: [/usr/local/lib/opsdeck/opsdeck-guests]
    sudo: true
    present: /usr/local/lib/opsdeck/opsdeck-guests
    read: {type: fields, separator: "=", blocks: true}
facts: |
  # The snapshots that opsdeck has taken of a guest, the oldest first.
  def snapshots: [.snapshots // "" | words[] | split(",") | {name: .[0], taken: (.[1] | num), change: .[2], expiry: .[3]}]
    | sort_by(.taken);
  # Numbers are reused, so a backup counts only if it has the guest's name, and was made after the guest got its number.
  # If the node's tasks cannot show that, the guest must have been seen before the backup. Each run overwrites the log, so
  # the last good backup is remembered. It stays partial if the exclusion is removed later.
  def identified($cluster): "\($cluster)/\(.id)/\(.macs // "0" | words[0])" as $identity
    | ($previous.known[.id] | if .identity == $identity then . else null end) as $old
    | ([$old.since // if $previous.known then $now else 0 end, (.created | num)] | max) as $since
    | ($old.watched // $now) as $watched
    | [$old.backup, (select(.saved_name == .name and (.untracked == null or (.saved | num) > $watched))
        | {saved: (.saved | num), by, elsewhere, partial, whole, mounts: (.mounts // "" | if length > 390 then "/" else . end)})]
      as $backups
    | {identity: $identity, since: $since, watched: $watched, created: ([$old.created, (.created | num)] | max), kind,
       backup: ($backups | map(select(.saved > $since)) | max_by([.saved, .partial]))}
      + if .here then {number: .id, called: .name, macs, ips} else {} end
      + if .snapshots then {snapshots: snapshots} else {} end;
  # All guests of the cluster, by number. A node that is shutting down cannot list them, but still has them.
  def known: .configs.value[0].cluster as $cluster
    | if $cluster then [.configs.value[] | select(.id) | {key: .id, value: identified($cluster)}] | from_entries
      else $previous.known end;
  # A configuration also holds those of its snapshots. In each, `memory` comes before `onboot`: use the first.
  ([.onboot.value[]? | split(".conf:") | {id: (.[0] | split("/")[-1]), line: .[1]}] | group_by(.id)
   | map({key: .[0].id, value: (map(.line) | join("\n") | split("memory:")[:2] | join("") | contains("onboot: 1"))})
   | from_entries) as $onboot
  | def listed_in($names): [.id, .name] | any(one_of($names | list | map(tostring)));
  # Any task may pause a guest, but only these stop it. The lock "suspended" marks a hibernated guest, not a task.
  def held_by_task: if .status == "stopped" then .lock | one_of(["backup", "migrate", "rollback", "create", "clone"])
    else .status != "running" and .lock != null and .lock != "suspended" end;
  # The uptime is read a little before it is judged. Keep the known start, so that it does not jitter.
  def started: (.vmid | tostring) as $id | [$previous.guests[]? | select(.id == $id)][0] as $known
    | ($now - .uptime) as $start
    | if $known.up != null and ($known.uptime == .uptime or ($start - $known.up | fabs) < 60) then $known.up
      else $start end;
  # `status` only says that the process exists; `qmpstatus` is the state of the virtual machine.
  [(.machines, .containers) | .value[]?
   | {id: (.vmid | tostring), name, status: (.qmpstatus // .status), lock, template} + if .copy_of then {copy_of} else {} end
     + if .uptime > 0 then {memory: .mem, uptime, up: started} else {} end] as $all
  | {read: (.machines.status == "ran" and .containers.status == "ran"),
     hidden: {cluster: (.configs.value[0].cluster // $previous.hidden.cluster)},
     known: (known | if . then with_entries(.value.onboot = ($onboot[.key] // null)) else . end),
     missing: (($params.proxmox_guests | list | map(tostring)) - [$all[] | .id, .name]),
     guests: [$all[] | select(.template != 1 and (listed_in($params.proxmox_guests_ignore) | not))
       | .expected = listed_in($params.proxmox_guests) | .onboot = $onboot[.id]]}
  # A lock has no date, and a task that dies leaves it behind.
  | .held_since = (if .read then {} else $previous.held_since end)
      + ([.guests[] | select(held_by_task) | {key: .id, value: ($previous.held_since[.id] // $now)}] | from_entries)
  | .held_since as $since
  | .guests |= map(.busy = (held_by_task and $now - $since[.id] < $params.proxmox_lock_hours * 3600))
rules:
  - when: .read and .missing != []
    state: crit
    say: '"must run, but not on this node: \(.missing | join(", "))"'
items: |
  def short: tostring | ascii_downcase | split(".")[0];
  def is_unwatched: $params.opsdeck_hosts != null and (short | IN($params.opsdeck_hosts[] | short) | not);
  # What src/model/guests.c reads in order to match a guest with its host.
  def hidden: del(.backup, .since, .watched, .snapshots) + .backup + {snapshot: .snapshots[-1].name};
  # The node removes a snapshot within about an hour of its expiry.
  def judge_snapshot: (.expiry | num) as $expiry
    | if .expiry == "never" then ok("taken by \(.change), and kept until p discards it")
      elif $expiry == null then suggestion("kept, since \(.change) has not succeeded: p goes back to it or discards it")
      elif $now > $expiry + 86400 then warn("expired on \($expiry | todate[:10]), but is still there: p discards it")
      else ok("from before \(.change), expires on \($expiry | todate[:10])") end;
  def snapshot_rows: .known[]? | . as $guest | .snapshots[]?
    | {name: "snapshot \(.name) of \($guest.number)", id: "guest/\($guest.number)/\(.name)", view: "backups",
       guest: $guest.called, snapshot: .name} + judge_snapshot;
  # A guest that is not judged here may still be a host, or have its last backup here. It gets no row in the table.
  def others: [.guests[].id] as $judged | .known // {} | to_entries[]
    | select((.value.number or .value.backup) and (.key | IN($judged[]) | not))
    | {name: "guest \(.key)", view: "none", hidden: (.value | hidden)}
      + ok(if .value.number then "its state is not checked" else "was backed up here, and is now on another node" end);
  .known as $known
  | [.guests[] | (.status + if .lock | . == null or . == "suspended" then "" else ", locked (\(.lock))" end) as $status
   | {name: "\(.id) \(.name)", id: "guest/\(.id)", vmid: (.id | num), guest: .name, memory, up,
      hidden: (($known[.id] | hidden) + {halted: (if .status == "running" or .busy then null else .status end),
        unfit: (if .status == "stopped" then "shutdown reboot" elif .status == "suspended" then null else "start" end)})}
   + if .copy_of and (.status | one_of(["running", "stopped"])) then
       suggestion("\($status); a copy of \(.copy_of), which needs no backup: remove it in Proxmox when you are done")
     elif .status == "running" and (.name | is_unwatched) and ($known[.id].identity // "" | one_of($params.opsdeck_hosts) | not) then
       suggestion("running, but not in fleet.yml") + {enrol: (.name | short)}
     elif .status == "running" then ok("running")
     elif .status == "io-error" then crit("frozen by an I/O error: is its storage full or missing?")
     elif .status | one_of(["internal-error", "guest-panicked", "watchdog"]) then crit("crashed (\(.status))")
     elif .busy then ok($status)
     elif .expected then crit("\($status), but must run")
     elif .onboot then warn("\($status), but starts at boot")
     elif .status == "stopped" or .status == "suspended" then ok($status)
     # The backup of a stopped virtual machine starts its process.
     elif .status == "prelaunch" and .lock == "backup" then ok($status)
     else warn("started, but not running (\(.status))") end]
  + [others, snapshot_rows]
columns:
  - {name: vmid, unit: count, position: 70, help: the number of the guest}
  - {name: memory, unit: bytes, position: 30, help: "the memory that the guest used, at most 15 minutes ago"}
  - {name: up, unit: time, position: 40, help: how long the guest has been running}
  - {name: guest, view: backups, position: 5, help: the name of the guest}
  - {name: backup, unit: time, view: fleet, position: 35, value: "null", help: the newest backup of the host or its guest}
  - {name: snapshot, view: saved-data, help: the name by which a guest step knows the snapshot}
steps:
  - {guest: "{vmid}", do: snapshot}
  - {guest: "{vmid}", do: backup}
  - {guest: "{vmid}", do: start}
  - {guest: "{vmid}", do: shutdown}
  - {guest: "{vmid}", do: reboot}
  - {guest: "{item}", do: rollback, name: "{snapshot}"}
  - {guest: "{item}", do: discard, name: "{snapshot}"}
ok: >
  if .guests == [] then "no guests on this node" else
  "\([.guests[] | select(.status == "running")] | length) of \(.guests | length
    | count_text("guest"; "guests")) running, "
  + ([.guests[] | select(.busy)] | if . == [] then "all that must run" else "\(length) held by a task" end) end
metrics:
  - {name: running, unit: count, value: '[.guests[] | select(.status == "running")] | length'}
  - {name: guests, unit: count, value: .guests | length}
