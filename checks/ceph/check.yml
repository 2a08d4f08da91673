title: Ceph
about: >
  The health of a Ceph cluster as its monitors report it, monitors out of quorum, OSDs that are down, data that has lost
  copies, and the fullest OSD. Muted health checks are left out. One node with the tag `ceph` is enough.
system: Ceph
list: 2
applies: {tags: [ceph]}
every: 2m
verify: {within: 5m, stays: 30s}
detect: {paths: [/etc/ceph/ceph.conf]}
params:
  ceph_warn: {type: number, unit: percent, default: 80, help: warn when an OSD is this full}
commands:
  # Without -c, ceph falls back to a ceph.conf in the working directory, which the caller of sudo chooses.
  status:
    argv: [/usr/bin/ceph, -c, /etc/ceph/ceph.conf, --connect-timeout, "10", -s, -f, json]
    sudo: true
    exits: any
    timeout: 20s
    cap: 1M
    read: {type: json, noise: true, empty: true}
  usage:
    argv: [/usr/bin/ceph, -c, /etc/ceph/ceph.conf, --connect-timeout, "10", osd, df, -f, json]
    sudo: true
    optional: true
    exits: any
    timeout: 20s
    cap: 4M
    read: {type: json, noise: true, empty: true}
facts: |
  (.status.value | if type == "object" then . else {} end) as $status
  # Before Octopus the map is one level deeper.
  | ($status.osdmap | .osdmap // .) as $osds
  | [$status.monmap.mons[]?.name] as $monitors
  | ($status.health.checks // {}) as $checks
  | {health: $status.health.status, error: (if $status == {} then .status | last_error else null end),
     problems: [$checks | to_entries[] | select(.value.muted != true)
       | {name: .key, state: (if .value.severity == "HEALTH_ERR" then "crit" else "warn" end),
          text: .value.summary.message}],
     monitors: ($status.monmap.num_mons // ($monitors | length)), quorum: ($status.quorum_names // []),
     out_of_quorum: (if $checks.MON_DOWN then [] else $monitors - ($status.quorum_names // []) end),
     # When the data of an OSD that is down has been copied, Ceph says HEALTH_OK again.
     lost_osds: (if $checks.OSD_DOWN then 0 else ($osds | try (.num_osds - .num_up_osds) catch null) end),
     osds: $osds.num_osds, up: $osds.num_up_osds, in: $osds.num_in_osds,
     used: ($status.pgmap | try (.bytes_used / .bytes_total) catch null),
     fullest: ([.usage.value | objects | .nodes[]? | select(.utilization != null) | {name, used: (.utilization / 100)}] | max_by(.used)),
     warn: ($params.ceph_warn / 100)}
rules:
  - when: .health == null and (.error | ascii_downcase | contains("timed out") or contains("timedout"))
    state: crit
    say: '"no answer from the monitors: the cluster has no quorum, or this node is cut off"'
  - when: .health == null and (.error | ascii_downcase | contains("timed out") or contains("timedout") | not)
    state: unknown
    say: '"ceph cannot say how the cluster is\(.error | after_colon)"'
  - when: .health == "HEALTH_ERR"
    state: crit
    say: '"HEALTH_ERR: \([.problems[] | select(.state == "crit") | .text] | join(", "))"'
  - when: .out_of_quorum != []
    state: warn
    say: '"the monitors \(.out_of_quorum | join(", ")) are not in the quorum"'
  - when: .lost_osds > 0
    state: warn
    say: '"\(.lost_osds) of \(.osds) OSDs down, which Ceph no longer reports: replace or remove them"'
  - when: .health == "HEALTH_WARN"
    state: warn
    say: '"HEALTH_WARN: \([.problems[].text] | join(", "))"'
  - when: .fullest.used >= .warn
    state: warn
    say: '"\(.fullest.name) is \(.fullest.used | percent) full: at 95% the cluster stops writing"'
items: '[.problems[] | .in_summary = true]'
ok: >
  "HEALTH_OK, \(.up) OSDs up, \(.quorum | length) monitors"
  + (if .fullest == null then "" else ", the fullest OSD \(.fullest.used | percent)" end)
metrics:
  - {name: osds_up, unit: count, value: .up}
  - {name: used, unit: ratio, value: .used}
  - {name: fullest, unit: ratio, full: 0.95, value: .fullest.used}
