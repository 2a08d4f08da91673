title: Proxmox guests
about: >
  Virtual machines and containers of this node that should run and do not. A guest should run if it
  starts at boot, or if the host's param proxmox_guests lists its id or name. Templates do not
  count, nor do the guests in proxmox_guests_ignore. A virtual machine that is paused or frozen is
  always reported.
system: Proxmox VE
source: "qemu-server 9.2.6: src/PVE/QemuServer.pm; pve-container 6.1.10: src/PVE/LXC.pm"
list: 2
applies: {tags: [proxmox]}
every: 2m
verify: {within: 5m, stays: 30s}
detect: {paths: [/usr/bin/pvesh]}
params:
  proxmox_guests: {type: list, help: ids or names of guests that must run}
  proxmox_guests_ignore: {type: list, help: ids or names of guests to leave out}
commands:
  machines:
    argv: [/usr/bin/pvesh, get, /nodes/localhost/qemu, --full, "1", --output-format, json]
    sudo: true
    read: {kind: json, noise: true}
    cap: 2M
    timeout: 40s
  containers:
    argv: [/usr/bin/pvesh, get, /nodes/localhost/lxc, --output-format, json]
    sudo: true
    read: {kind: json, noise: true}
    cap: 2M
    timeout: 40s
  onboot:
    argv: [/usr/bin/grep, -rF, -e, "memory:", -e, "onboot:", /etc/pve/qemu-server, /etc/pve/lxc]
    sudo: true
    exits: [0, 1, 2]
    read: {kind: lines, empty: true}
    cap: 1M
facts: |
  # A configuration also holds those of its snapshots. In each, `memory` comes before `onboot`: use the first.
  ([.onboot.value[]? | split(".conf:") | {id: (.[0] | split("/")[-1]), line: .[1]}] | group_by(.id)
   | map({key: .[0].id, value: (map(.line) | join("\n") | split("memory:")[:2] | join("") | contains("onboot: 1"))})
   | from_entries) as $onboot
  | def listed_in($names): [.id, .name] | any(one_of($names | list | map(tostring)));
  # `status` only says that the process exists; `qmpstatus` is the state of the virtual machine.
  [(.machines, .containers) | .value[]?
   | {id: (.vmid | tostring), name, status: (.qmpstatus // .status), lock, template}] as $all
  | {read: (.machines.status == "ran" and .containers.status == "ran"),
     missing: (($params.proxmox_guests | list | map(tostring)) - [$all[] | .id, .name]),
     guests: [$all[] | select(.template != 1 and (listed_in($params.proxmox_guests_ignore) | not))
       | .expected = listed_in($params.proxmox_guests) | .onboot = $onboot[.id]]}
rules:
  - when: .read and .missing != []
    state: crit
    say: '"must run, but not on this node: \(.missing | join(", "))"'
items: |
  [.guests[] | {name: "\(.id) \(.name)"} + if .status == "running" then ok("running")
     elif .status == "io-error" then crit("frozen by an I/O error: is its storage full or missing?")
     elif .status | one_of(["internal-error", "guest-panicked", "watchdog"]) then crit("crashed (\(.status))")
     elif .expected and (.status == "stopped" or .lock == null) then crit("\(.status), but must run")
     # The lock "suspended" marks a hibernated guest, not a task at work.
     elif .lock != null and .lock != "suspended" then ok("\(.status), locked (\(.lock))")
     elif .onboot then warn("\(.status), but starts at boot")
     elif .status == "stopped" or .status == "suspended" then ok(.status)
     else warn("started, but not running (\(.status))") end]
ok: >
  if .guests == [] then "no guests on this node" else
  "\([.guests[] | select(.status == "running")] | length) of \(.guests | length
    | count_text("guest"; "guests")) running, all that must run" end
metrics:
  - {name: running, unit: count, value: '[.guests[] | select(.status == "running")] | length'}
  - {name: guests, unit: count, value: .guests | length}
