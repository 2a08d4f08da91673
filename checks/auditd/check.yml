title: Audit daemon
about: >
  Whether the kernel audits, auditd writes the records, rules are loaded and no record was lost, and
  today's anomalies such as crashed programs. The counter of lost records stays until you reset it.
system: auditd
list: 4
applies: {tags: [auditd]}
every: 15m
commands:
  status:
    argv: [/usr/sbin/auditctl, -s]
    sudo: true
    read: {type: fields, separator: blank}
  rules:
    argv: [/usr/sbin/auditctl, -l]
    sudo: true
    optional: true
    read: lines
    cap: 1M
  report:
    argv: [/usr/sbin/aureport, --summary, -ts, today]
    sudo: true
    optional: true
    exits: [0, 1]
    timeout: 60s
    read: {type: fields, separator: ":"}
  anomalies:
    argv: [/usr/sbin/ausearch, --raw,
      -m, "ANOM_ABEND,ANOM_PROMISCUOUS,ANOM_LOGIN_FAILURES,ANOM_ROOT_TRANS", -ts, today]
    sudo: true
    optional: true
    exits: [0, 1]
    timeout: 60s
    read: {type: lines, empty: true}
    cap: 1M
facts: |
  # The value of " KEY=" in a record, without quotes.
  def value($key): split(" \($key)=")[1] // "" | words[0] // "" | ltrimstr("\"") | rtrimstr("\"");
  def anomaly: {type: (split("type=")[1] | words[0]), exe: value("exe"), comm: value("comm"), signal: value("sig")};
  (.status.value // {}) as $status
  | {read: (.status.status == "ran"), enabled: $status.enabled, pid: ($status.pid | num), lost: ($status.lost | num), backlog: ($status.backlog | num),
     backlog_limit: ($status.backlog_limit | num),
     rules: (.rules.value | if . == null then null else map(select(startswith("-"))) | length end),
     anomalies: (.anomalies.value | if . == null then null else map(select(contains("type=ANOM_")) | anomaly) end),
     log_error: ([.anomalies.stderr | lines[] | select(startswith("Error opening"))] | first),
     report: (.report.value // {})}
rules:
  - when: .read and .enabled == null
    state: unknown
    say: '"`auditctl -s` does not say whether auditing is on"'
  - when: .enabled == "0"
    state: crit
    say: '"auditing is switched off in the kernel"'
  - when: .pid == 0
    state: crit
    say: '"auditd is not running: nothing writes the audit log"'
  - when: .lost > 0
    state: warn
    say: '"audit records were lost because the backlog was full"'
  - when: .backlog_limit > 0 and .backlog > .backlog_limit * 0.9
    state: warn
    say: '"the audit backlog is nearly full"'
  - when: .rules == 0
    state: warn
    say: '"no audit rules are loaded"'
  - when: .log_error != null
    state: unknown
    say: '"the audit log cannot be read: \(.log_error)"'
items: |
  def text: if .type == "ANOM_ABEND" then "crashed\(if .signal == "" then "" else " (signal \(.signal))" end)"
    elif .type == "ANOM_PROMISCUOUS" then "switched an interface to promiscuous mode"
    elif .type == "ANOM_LOGIN_FAILURES" then "too many failed logins"
    else .type end;
  [.anomalies // [] | .[] | {name: ([.exe, .comm, "?"] | map(select(. != "")) | first), state: "warn", text: text}]
  | unique_by([.name, .text])
ok: >
  ["auditing is on\(if .enabled == "2" then " and locked" else "" end)",
   (.rules | values | count_text("rule"; "rules")), (.anomalies | values | "no anomalies today")] | join(", ")
metrics:
  - {name: lost, unit: count, value: .lost}
  - {name: backlog, unit: count, value: .backlog}
  - {name: failed_logins, unit: count, value: '.report["Number of failed logins"] | num'}
  - {name: failed_authentications, unit: count, value: '.report["Number of failed authentications"] | num'}
  - {name: events, unit: count, value: '.report["Number of events"] | num'}
detect:
  paths: [/usr/sbin/auditctl]
  units: [auditd.service]
