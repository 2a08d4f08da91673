title: Greenbone vulnerability scans
about: >
  When each scan task of Greenbone (GVM, OpenVAS) last finished, and the highest severity (CVSS) that it found.
  Your overrides apply. Of a compliance audit, only the age is judged.
system: Greenbone GVM
source: "gvmd 26.36.1: src/gmp.c, src/manage.c; gvm-tools 26.1.0: gvmtools/cli.py"
list: 4
applies: {tags: [gvm]}
every: 1h
params:
  gvm_config: {type: text, default: /etc/gvm/gvm-tools.conf, help: the file with the GMP user and password}
  gvm_warn: {type: number, default: 7, help: warn from this severity}
  gvm_crit: {type: number, default: 9, help: critical from this severity}
  gvm_days: {type: number, unit: days, default: 35, help: how old a scan may be}
  gvm_user: {type: text, default: _gvm, help: the account under which the manager runs}
commands:
  tasks:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{gvm_user}", /usr/local/lib/opsdeck/opsdeck-query,
      gvm-tasks, "{gvm_config}"]
    sudo: true
    read: xml
    timeout: 60s
    cap: 4M
facts: |
  # The text of the element at a path of names, or null.
  def text_at($path): reduce $path[] as $name (.; [.children[]? | select(.name == $name)][0]) | .text;
  .tasks.value as $answer
  | {status: $answer.attrs.status, status_text: $answer.attrs.status_text,
     tasks: [$answer.children[] | select(.name == "task")
       | {name: text_at(["name"]), status: text_at(["status"]),
          severity: (text_at(["last_report", "report", "severity"]) | num),
          scanned: (text_at(["last_report", "report", "scan_end"]) | epoch)}],
     warn: $params.gvm_warn, crit: $params.gvm_crit, days: $params.gvm_days}
rules:
  - when: .tasks == [] and .status != "200"
    state: unknown
    say: '"the manager did not list its tasks: \(.status_text)"'
  - when: .tasks == [] and .status == "200"
    state: warn
    say: '"there are no scan tasks, or this user may not see them"'
items: |
  . as $limit
  | [.tasks[] | {name} + if .severity >= $limit.crit then crit("severity \(.severity)")
     elif .severity >= $limit.warn then warn("severity \(.severity)")
     elif .status == "Stopped" or .status == "Interrupted" then warn("the last scan was \(.status | ascii_downcase)")
     elif .scanned == null and (.status | IN("Requested", "Queued", "Running", "Processing")) then
       ok("the first scan is running")
     elif .scanned == null and .severity == null then warn("never scanned")
     elif .scanned < $now - $limit.days * 86400 then warn("last scanned more than \($limit.days) days ago")
     elif .severity == null then ok("audited")
     # -1 stands for false positives, -3 for errors, and -99 for a report without results.
     elif .severity < -1 then warn("the last scan has no results: can the scanner reach its targets?")
     elif .severity <= 0 then ok("nothing found")
     else ok("severity \(.severity)") end]
ok: '"\(.tasks | length | count_text("task"; "tasks")), no severity of \(.warn) or higher"'
metrics:
  - {name: severity, unit: count, value: .tasks | by_name(.severity)}
  - {name: report_age, unit: seconds, value: .tasks | by_name($now - .scanned)}
valid_until: '[.tasks[].scanned + .days * 86400 + 1 | select(. > $now)] | min // ($now + 86400)'
detect: {paths: [/usr/bin/gvm-cli]}
