title: Suricata
about: >
  Whether Suricata is running and writes its event log, how many packets the kernel dropped, and recent alerts: those of
  severity 1 are critical, those of severity 2 warnings; others and blocked ones are only listed.
system: Suricata
list: 4
applies: {tags: [suricata]}
every: 5m
params:
  suricata_eve: {type: text, default: /var/log/suricata/eve.json, help: the event log}
  suricata_minutes: {type: number, unit: minutes, default: 60, help: how long an alert counts}
  suricata_drop_warn: {type: number, unit: percent, default: 1, help: warn when this many packets are dropped}
  suricata_drop_crit: {type: number, unit: percent, default: 10, help: critical when this many packets are dropped}
  suricata_silence: {type: number, unit: seconds, default: 600,
    help: the log counts as dead after this long without an event}
  suricata_user: {type: text, default: nobody, help: the account that reads the log}
  suricata_group: {type: text, default: "65534", help: the group with which the log is read}
commands:
  unit:
    argv: [/usr/bin/systemctl, is-active, suricata.service]
    optional: true
    exits: [0, 3, 4]
    read: lines
  eve:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{suricata_user}:{suricata_group}",
      /usr/bin/tail, -n, "1000", "{suricata_eve}"]
    sudo: true
    read: json-lines
    cap: 8M
    timeout: 20s
  counters:
    argv: [/usr/bin/suricatasc, -c, dump-counters]
    sudo: true
    optional: true
    exits: [0, 1]
    read: {type: json, noise: true}
    cap: 1M
facts: |
  # The share of packets dropped between the first and the last of these statistics, or since the start.
  def drop_ratio: last as $last
    | (map(select(.uptime < $last.uptime)) | first.capture // {kernel_packets: 0, kernel_drops: 0}) as $first
    | ($last.capture.kernel_packets - $first.kernel_packets) as $packets
    | if $packets > 0 then ($last.capture.kernel_drops - $first.kernel_drops) / $packets else null end;
  $params.suricata_minutes as $minutes
  | (.eve.value // []) as $events
  | [($events[] | select(.event_type == "stats").stats), .counters.value.message | select(.capture?.kernel_packets)]
    as $statistics
  | {newest: ([$events[].timestamp] | max | epoch),
     # For systemctl, a unit that is not installed is inactive too.
     unit: (if .counters.stderr | contains("command not found") then null else .unit.value[0] end),
     packets: ($statistics | last.capture.kernel_packets),
     dropped: (if $statistics == [] then null else $statistics | drop_ratio end),
     alerts: [$events[] | select(.event_type == "alert") | {from: .src_ip, at: (.timestamp | epoch)} + .alert
       | select($now - .at <= $minutes * 60)],
     minutes: $minutes, silence: $params.suricata_silence,
     drop_warn: $params.suricata_drop_warn, drop_crit: $params.suricata_drop_crit}
rules:
  - when: .unit != null and .unit != "active"
    state: crit
    say: '"suricata.service is \(.unit)"'
  - when: .newest != null and $now - .newest > .silence
    state: crit
    say: '"no events in the log for more than \(.silence) seconds"'
  - when: .dropped >= .drop_crit / 100
    state: crit
    say: '"more than \(.drop_crit)% of the packets are dropped"'
  - when: .dropped >= .drop_warn / 100 and .dropped < .drop_crit / 100
    state: warn
    say: '"more than \(.drop_warn)% of the packets are dropped"'
items: |
  [.alerts | group_by(.signature)[] | (map(select(.action != "blocked")) | min_by(.severity)) as $open
   | (map(.from) | unique) as $from | $open // .[0]
   | {name: .signature, state: ([null, "crit", "warn"][$open.severity // 0] // "ok"),
      text: (["severity \(.severity)", .category, (if $open then null else "blocked" end),
        "from \($from[0])\(if $from[1] then " and others" else "" end)"] | join_nonempty(", "))}]
  | worst_items(50)
ok: >
  "running\(if .dropped == null then "" else ", less than \(.drop_warn)% dropped" end), no critical or warning alerts"
metrics:
  - {name: dropped, unit: ratio, value: .dropped}
  - {name: packets, unit: count, value: .packets}
  - {name: alerts, unit: count, value: .alerts | length}
valid_until: '[.newest + .silence + 1, .alerts[].at + .minutes * 60 + 1 | select(. > $now)] | min // ($now + 300)'
detect: {paths: [/usr/bin/suricata], units: [suricata.service]}
