title: Units
about: >
  Units that failed (except podman's health checks, and the kernel's mounts in a container), services that keep crashing
  and restarting, and required services that are not running or not enabled. The enabled services that run are compared
  with refs/HOST/units, so that one that was stopped or disabled is noticed; those that a timer or socket starts are
  left out, unless they are always restarted.
system: systemd
list: 1
applies: {tags: [linux]}
every: 60s
view: units
verify: {within: 30s, stays: 10s}
params:
  units: {type: list, help: services that must run}
  units_ignore: {type: list, help: units that may fail}
commands:
  services:
    script: list.sh
    read: {type: table, columns: [unit, load, active, sub, description]}
    cap: 1M
  shown:
    script: show.sh
    optional: true
    read: {type: fields, separator: "=", blocks: true}
    cap: 1M
  container:
    argv: [/usr/bin/cat, /run/systemd/container]
    present: /run/systemd/container
    optional: true
    read: lines
logs: journal {item}
facts: |
  def full: if test("[.][a-z]+$") then . else "\(.).service" end;
  # Sun 2026-11-22 06:00:19 UTC
  def time: words | "\(.[1])T\(.[2])Z" | epoch;
  # podman runs each health check in a transient unit that is named after the container's ID. The check `containers`
  # judges the result.
  def is_health_check: length > 64 and test("^[0-9a-f]{64}(-startup)?(-[0-9a-f]+)?[.](service|timer)$");
  # What the kernel refuses to an unprivileged container.
  def needs_kernel: startswith("modprobe@") or IN("sys-kernel-config.mount", "sys-kernel-debug.mount",
    "sys-kernel-tracing.mount", "sys-fs-fuse-connections.mount", "dev-hugepages.mount", "dev-mqueue.mount",
    "proc-sys-fs-binfmt_misc.mount", "proc-sys-fs-binfmt_misc.automount", "run-rpc_pipefs.mount",
    "var-lib-nfs-rpc_pipefs.mount", "systemd-journald-audit.socket", "systemd-modules-load.service");
  (.container.value != null) as $container
  | (.services.value | list) as $listed
  | [$listed[] | select(.active == "failed") | .unit] as $failed
  | [($params.units_ignore | list[] | full),
     ($failed[] | select(is_health_check or ($container and needs_kernel)))] as $ignored
  | [$listed[] | select(.unit | endswith(".service"))] as $services
  | [.shown.value | list[] | select(.Masked == null)] as $shown
  | [.shown.value | list[].Masked | values] as $masked
  | {services: ($services | length), in_rescue: any($listed[]; .unit == "rescue.target" or .unit == "emergency.target"),
     failed: ($failed - $ignored),
     out_of_memory: [$shown[] | select(.Result == "oom-kill") | .Id],
     flapping: ([$services[] | select(.sub | startswith("auto-restart")) | .unit]
       + [$shown[] | select(.SubState | startswith("auto-restart")) | .Id] - $ignored | unique),
     restarted: [$shown[] | select((.NRestarts | num) >= 3 and .ActiveState == "active")
       | {unit: .Id, at: (.ExecMainStartTimestamp | time)}],
     # Without the managers of users, which come and go with each login.
     running: [$services[] | select(.sub == "running") | .unit | select(startswith("user@") or is_health_check | not)],
     units: ([$shown[] | {key: .Id, value: {boot: (.UnitFileState | if . == "" then null else . end),
       started: (.ExecMainStartTimestamp // "" | if endswith(" UTC") then time else null end)}}
       | select(.key)] | from_entries),
     broken: [$services[] | select(.load == "bad-setting" or .load == "error") | .unit],
     # Null if systemctl did not show them. What fails, restarts or starts is judged by the items, so an adopted
     # service stays in the set for as long as it is not simply stopped.
     enabled: (if .shown.status != "ran" then null else [.reference | list[].entry] as $adopted
       | [$shown[] | select((.UnitFileState // "" | startswith("enabled") or . == "generated")
            and (.Id != "opsdeck.service" or ($params.opsdeck_logins | list | holds("opsdeck") | not))
            and ((.TriggeredBy // "") == "" or .Restart == "always")
            and (.ActiveState == "active" or .ActiveState == "reloading"
                 or (.ActiveState != "inactive" and (.Id | IN($adopted[]))))) | .Id] | unique end),
     adopted: [.reference | list[].entry],
     stopped: [select(.shown.status == "ran") | (.reference | list[] | select(.except | not) | .entry) as $unit
       | select(any($shown[]; .Id == $unit and .ActiveState != "inactive") or ($unit | contains("*")) | not) | $unit],
     wanted: [$params.units | list[] | full as $name | {unit: $name,
       file: ([$shown[] | select(.Id == $name) | .UnitFileState] | first),
       is: ([if $name | IN($masked[]) then "masked" else empty end,
             ($services[] | select(.unit == $name and .load != "not-found") | "\(.active) (\(.sub))"),
             "not installed"] | first)}]}
rules:
  - when: .in_rescue
    state: crit
    say: '"the host is in rescue or emergency mode"'
items: |
  (.failed + .flapping) as $reported | .units as $units | .running as $running | .stopped as $stopped
  | .out_of_memory as $killed
  | ((.stopped + [.wanted[] | select(.is | startswith("inactive")).unit] | map({key: ., value: "restart reload stop"}))
     + (.running + [.restarted[].unit, (.wanted[] | select(.is | startswith("activ")).unit)] | map({key: ., value: "start"}))
     + (.flapping | map({key: ., value: "reload start"})) + (.failed | map({key: ., value: "reload stop"}))
     | from_entries) as $unfit
  | [(.failed[] | {name: .} + crit(if IN($killed[]) then "killed: out of memory" else "failed" end)),
     (.flapping[] | {name: .} + crit("keeps crashing and restarting")),
     (.restarted[] | select(.at > $now - 600) | {name: .unit} + warn("crashed and was restarted several times")),
     (.broken[] | {name: .} + warn("its unit file has errors")),
     (select(.services > 0) | .wanted[] | select(.unit | IN($reported[]) | not) | {name: .unit}
      + if .is | startswith("active") | not then crit("must run, but is \(.is)")
        elif .file == "disabled" then warn("running, but not enabled: it will not start at boot") else ok(.is) end)]
  | . + [($stopped - map(.name))[:100][] | {name: ., state: "drift", text: "not running", in_summary: true}]
  | . + ([($running - map(.name))[] | {name: .} + ok("running")] | first_items(200))
  | map(. + $units[.name] + {hidden: {unfit: $unfit[.name]}})
ok: '"none of \(.services) services failed"'
columns:
  - {name: boot, position: 10, help: "whether it is enabled to start at boot; static ones are started by other units"}
  - {name: started, unit: time, position: 20, help: when the service was last started}
steps:
  - {unit: "{item}", do: restart}
  - {unit: "{item}", do: reload}
  - {unit: "{item}", do: stop}
  - {unit: "{item}", do: start}
metrics:
  - {name: failed, unit: count, value: .failed | length}
  - {name: flapping, unit: count, value: .flapping | length}
valid_until: '[(.restarted[].at | select(. > $now - 600) | . + 601), $now + 86400] | min'
baseline:
  type: lines
  from: .enabled // .adopted
  follows:
    "unit enable *": "+{name}"
    "unit start *": "+{name}"
    "unit restart *": "+{name}"
    "unit disable *": "-{name}"
    "unit stop *": "-{name}"
    "package install *": "+{name}*"
    "package remove *": "-{name}*"
detect:
  paths: [/run/systemd/system]
