title: Packet filter of pfSense and OPNsense
about: >
  Whether the packet filter pf is enabled, how full its state table is, and failed logins to the web interface. Install
  the package sudo on the firewall. Set the log format of pfSense to RFC 5424: the other format has no time zone, so its
  times are taken as UTC.
system: pfSense, OPNsense
source: "FreeBSD at 00fbe015e311: sbin/pfctl/pfctl_parser.c; the login messages of pfSense at 9363ac5b86 and OPNsense 26.7.2"
list: 4
applies: {tags: [pf]}
every: 5m
params:
  pf_warn: {type: number, unit: percent, default: 80, help: warn when the state table is this full}
  pf_crit: {type: number, unit: percent, default: 95, help: critical when the state table is this full}
  pf_minutes: {type: number, unit: minutes, default: 60, help: how long a failed login counts}
  pf_filter_log: {type: text, default: /var/log/filter.log,
    help: "the filter's log; on OPNsense, /var/log/filter/latest.log"}
  pf_system_log: {type: text, default: /var/log/system.log,
    help: "the log with the logins; on OPNsense, /var/log/audit/latest.log"}
commands:
  info:
    argv: [/sbin/pfctl, -s, info]
    sudo: true
    read: lines
  memory:
    argv: [/sbin/pfctl, -s, memory]
    sudo: true
    optional: true
    read: lines
  filter:
    argv: [/usr/bin/tail, -n, "500", "{pf_filter_log}"]
    sudo: true
    optional: true
    read: log
    cap: 1M
  logins:
    argv: [/usr/bin/tail, -n, "500", "{pf_system_log}"]
    sudo: true
    optional: true
    read: log
    cap: 1M
facts: |
  def value($key): [.value | list[] | trim | select(startswith($key)) | .[($key | length):] | words] | first // [];
  # ... authentication error for user 'admin' from: 192.0.2.66
  def failed_login: {at, times: (.times // 1), user: (.text | split("'")[1]),
    ip: (.text | split(" from") | last | ltrimstr(":") | words[0])};
  {read: (.info.status == "ran"), status: (.info | value("Status:")[0]),
   states: (.info | value("current entries")[0] | num), limit: (.memory | value("states") | last | num),
   filter_log: (.filter.status == "ran"), login_log: (.logins.status == "ran"),
   failed_logins: [.logins.value | list[] | select(.text | contains("authentication error for")) | failed_login]}
  | .used = (if .states and .limit then .states / .limit else null end)
  | .minutes = $params.pf_minutes
  | .warn = $params.pf_warn
  | .crit = $params.pf_crit
rules:
  - when: .read and (.status | IN("Enabled", "Disabled") | not)
    state: unknown
    say: '"`pfctl -s info` does not say whether pf is enabled"'
  - when: .status == "Disabled"
    state: crit
    say: '"pf is disabled: nothing is filtered"'
  - when: .used >= .crit / 100
    state: crit
    say: '"the state table is more than \(.crit)% full; when it is full, new connections fail"'
  - when: .used >= .warn / 100 and .used < .crit / 100
    state: warn
    say: '"the state table is more than \(.warn)% full"'
items: |
  (.minutes * 60) as $seconds
  | [.failed_logins[] | select(.at == null or $now - .at <= $seconds)] | group_by([.ip, .user])
  | map(select((map(.times) | add) >= 3)
    | {name: "login \(.[0].user)"} + warn("several failed logins from \(.[0].ip)")) | first_items(50)
ok: >
  ["pf is enabled", if .filter_log then "the filter log is readable" else empty end,
   if .login_log then "no repeated failed logins" else empty end] | join(", ")
metrics:
  - {name: states, unit: count, value: .states}
  - {name: states_used, unit: ratio, value: .used}
valid_until: |
  (.minutes * 60) as $seconds
  | [.failed_logins[].at | select(. != null) | . + $seconds | select(. > $now)]
  | if . == [] then $now + 3600 else min + 1 end
detect:
  paths: [/sbin/pfctl]
