title: Unbound
about: >
  Whether the Unbound resolver is running, and whether it drops queries because too many are open. Whether its answers
  are right is up to the check dns-resolvers.
system: Unbound
list: 1
roles: [resolver]
applies: {tags: [unbound]}
every: 60s
params:
  unbound_config: {type: text, default: /etc/unbound/unbound.conf, help: the configuration file}
  unbound_unit: {type: text, default: unbound.service, help: the systemd unit}
commands:
  status:
    argv: [/usr/sbin/unbound-control, -c, "{unbound_config}", status]
    sudo: true
    exits: [0, 1, 3]
    read: {type: lines, empty: true}
  stats:
    argv: [/usr/sbin/unbound-control, -c, "{unbound_config}", stats_noreset]
    sudo: true
    optional: true
    cap: 1M
    read: {type: fields, separator: "="}
  unit:
    argv: [/usr/bin/systemctl, is-active, "{unbound_unit}"]
    exits: [0, 3, 4]
    optional: true
    read: lines
facts: |
  def total($key): .stats.value["total.\($key)"] | num;
  (.unit.value[0] | one_of(["inactive", "failed"])) as $inactive
  | {answered: (.status.status == "ran"),
     running: any(.status.value // [] | .[]; endswith("is running...")),
     # 1 is also the status of sudo where unbound-control is not installed.
     stopped: (.status.status == "ran" and (.status.exit == 3 or
       .status.exit == 1 and $inactive and (.status.stderr | contains("command not found") | not))),
     error: (.status.stderr | lines | first // "" | split("error: ") | last),
     version: (.status.value // [] | field("version")),
     queries: total("num.queries"), hits: total("num.cachehits"), recursion: total("recursion.time.avg"),
     up: (.stats.value["time.up"] | num),
     dropped: (if .stats.value then total("requestlist.exceeded") + total("requestlist.overwritten") else null end)}
  | .newly_dropped = (if .dropped != null and $previous.dropped != null and .up >= $previous.up
      then .dropped - $previous.dropped else 0 end)
rules:
  - when: .stopped
    state: crit
    say: '"unbound is not running"'
  - when: .answered and (.running or .stopped | not)
    state: unknown
    say: '"unbound-control failed\(.error | after_colon)"'
  - when: .newly_dropped > 0
    state: warn
    say: '"unbound drops queries: too many are open, or its upstream servers do not answer"'
ok: '"unbound \(.version) is running"'
metrics:
  - {name: queries, unit: count, value: .queries}
  - {name: hits, unit: ratio, value: .hits / .queries}
  - {name: recursion, unit: seconds, value: .recursion}
  - {name: dropped, unit: count, value: .dropped}
detect: {paths: [/usr/sbin/unbound], units: [unbound.service]}
