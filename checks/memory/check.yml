title: Memory and swap
about: >
  How much memory and swap is in use. Memory that only caches files counts as free, also that of ZFS. A full swap counts
  only while memory is short too. When none is left, the kernel kills processes. Such a kill, also at the limit
  of one service, is reported for ten minutes.
system: Memory
list: 1
applies: {tags: [linux]}
every: 60s
params:
  memory_warn: {type: number, unit: percent, default: 90, metric: memory, help: warn when memory is this full}
  memory_crit: {type: number, unit: percent, default: 95, metric: memory, help: critical when memory is this full}
  swap_warn: {type: number, unit: percent, default: 80, metric: swap, help: warn when swap is this full}
commands:
  memory:
    argv: [/usr/bin/cat, /proc/meminfo]
    read: fields
  arc:
    argv: [/usr/bin/cat, /proc/spl/kstat/zfs/arcstats]
    present: /dev/zfs
    optional: true
    read: {type: table, columns: [name, type, data]}
  container:
    argv: [/usr/bin/cat, /run/systemd/container]
    present: /run/systemd/container
    optional: true
    read: lines
  kills:
    script: kills.sh
    optional: true
    timeout: 5s
    read: {type: table, columns: [type, count, name]}
facts: |
  def counts($type): [.kills.value[]? | select(.type == $type)
    | {key: (.name // "" | if endswith(".service") then split("/")[-1] else . end), value: (.count | num)}] | from_entries;
  def risen($before): [to_entries[] | select(.value > ($before[.key] // 0)) | .key];
  # The kills of the last ten minutes, found by comparing the counts with those of the last run.
  def kills($before):
    counts("shared")[""] as $shared
    | {total: ($shared // counts("total")[""]), in: counts("in"), restarted: counts("restarted")}
    | (.total - ($before.total // .total)) as $new
    | (if $new > 0 then .in | risen($before.in) else [] end) as $named
    | (.in as $in | $new > ([$named[] | $in[.] - ($before.in[.] // 0)] | add // 0)) as $unnamed
    # A service may be restarted only after the run that counts its kill.
    | (if $unnamed or $before.unexplained then .restarted | risen($before.restarted) else [] end) as $suspects
    | .unexplained = ($unnamed and $suspects == [])
    | .recent = ($before.recent // {} | with_entries(select(.value.at > $now - 600)))
    | if $before.unexplained and $suspects != [] then del(.recent["a process"]) else . end
    | .recent[$suspects[]] = {at: $now} + crit("restarted, probably after it was killed: out of memory")
    | .recent[$named[]] = {at: $now} + crit("a process was killed: out of memory")
    | if .unexplained and $shared == null then .recent["a process"] = {at: $now} + warn("killed: out of memory") else . end;
  def kib($key): .memory.value[$key] // "" | words[0] | num;
  def arc($name): [.arc.value[]? | select(.name == $name) | .data | num] | first // 0;
  # MemAvailable does not know that ZFS gives its cache back, down to c_min.
  # An LXC guest sees its own memory, but the cache of its node.
  (if .container.value == ["lxc"] then 0 else [arc("size") - arc("c_min"), 0] | max / 1024 | floor end) as $cache
  | {total: kib("MemTotal"), left: (kib("MemAvailable") | if . then . + $cache else . end), swap: kib("SwapTotal"), swap_free: kib("SwapFree"),
   broken: kib("HardwareCorrupted"), kills: (if .kills.value then kills($previous.kills) else null end)}
  | .used = (if .total and .left then 1 - .left / .total else null end)
  | .swap_used = (if (.swap // 0) > 0 then 1 - .swap_free / .swap else null end)
  | .warn = $params.memory_warn / 100
  | .crit = $params.memory_crit / 100
  | .swap_warn = $params.swap_warn / 100
  # Unused pages stay in swap for good. That matters when memory runs low, or could not take them back.
  | .short = (.used >= 0.75 or (.used >= 0.5 and .swap_used != null and .left < .swap - .swap_free))
rules:
  - when: .used == null
    state: unknown
    say: '"/proc/meminfo has no MemAvailable"'
  - when: .used >= .crit
    state: crit
    say: '"memory \(.used | percent) used, \(.left * 1024 | bytes_text) left"'
  - when: .used >= .warn and .used < .crit
    state: warn
    say: '"memory \(.used | percent) used, \(.left * 1024 | bytes_text) left"'
  - when: .swap_used >= .swap_warn and .short
    state: warn
    say: '"\(.swap_used | percent) of \(.swap * 1024 | bytes_text) swap used"'
  - when: .broken > 0
    state: warn
    say: '"\(.broken) kB of memory is defective: plan to replace the module"'
items: '[.kills.recent // {} | to_entries[] | {name: .key} + (.value | del(.at))]'
valid_until: '[.kills.recent[]?.at + 600] | min'
ok: >
  "less than \(.warn | percent) of \(.total * 1024 | bytes_text) memory used, "
  + if .swap_used >= .swap_warn then "so the full swap does no harm"
    elif .swap_used then "less than \(.swap_warn | percent) of \(.swap * 1024 | bytes_text) swap used" else "no swap" end
columns:
  - {name: memory, unit: ratio, view: fleet, position: 20, value: .used, help: "memory in use, without caches"}
metrics:
  - {name: memory, unit: ratio, value: .used}
  - {name: left, unit: bytes, value: .left * 1024}
  - {name: swap, unit: ratio, value: .swap_used}
detect: {paths: [/proc/meminfo]}
