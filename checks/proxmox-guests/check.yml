title: Proxmox guests
about: >
  Virtual machines and containers of this node that should run and do not. A guest should run if it
  starts at boot, or if the host's param proxmox_guests lists its id or name. Templates do not
  count, nor do the guests in proxmox_guests_ignore.
system: Proxmox VE
list: 2
applies: {tags: [proxmox]}
every: 2m
verify: {within: 5m, stays: 30s}
detect: {paths: [/usr/bin/pvesh]}
commands:
  machines:
    argv: [/usr/bin/pvesh, get, /nodes/localhost/qemu, --output-format, json]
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
    optional: true
    exits: [0, 1, 2]
    read: {kind: lines, empty: true}
    cap: 1M
facts: |
  # A configuration also holds those of its snapshots. In each, `memory` comes before `onboot`: use the first.
  ([.onboot.value[]? | split(".conf:") | {id: (.[0] | split("/")[-1]), line: .[1]}] | group_by(.id)
   | map({key: .[0].id, value: (map(.line) | join("\n") | split("memory:")[:2] | join("") | contains("onboot: 1"))})
   | from_entries) as $onboot
  | def listed_in($names): [.id, .name] | any(one_of($names | list | map(tostring)));
  [(.machines, .containers) | .value[]? | {id: (.vmid | tostring), name, status, lock, template}] as $all
  | {read: (.machines.status == "ran" and .containers.status == "ran"), listed: ($all | length),
     missing: (($params.proxmox_guests | list | map(tostring)) - [$all[] | .id, .name]),
     guests: [$all[] | select(.template != 1 and (listed_in($params.proxmox_guests_ignore) | not))
       | .expected = listed_in($params.proxmox_guests) | .onboot = $onboot[.id]]}
rules:
  - when: .read and .missing != []
    state: crit
    say: '"must run, but not on this node: \(.missing | join(", "))"'
  - when: .read and .listed == 0
    state: unknown
    say: '"this node has no guests"'
items: |
  [.guests[] | {name: "\(.id) \(.name)"} + if .status == "running" then ok("running")
     elif .expected then crit("stopped, but must run")
     elif .lock != null then ok("stopped, locked (\(.lock))")
     elif .onboot then warn("stopped, but starts at boot")
     else ok("stopped") end]
ok: >
  "\([.guests[] | select(.status == "running")] | length) of \(.guests | length
    | count_text("guest"; "guests")) running, all that must run"
metrics:
  - {name: running, unit: count, value: '[.guests[] | select(.status == "running")] | length'}
  - {name: guests, unit: count, value: .guests | length}
