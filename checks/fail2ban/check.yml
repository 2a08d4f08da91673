title: fail2ban
about: >
  Whether fail2ban is running, its jails, and how many addresses each of them bans. Whether a jail reads the right log
  is not checked: the runbook shows how to test it.
system: fail2ban
list: 4
applies: {tags: [fail2ban]}
every: 5m
params:
  fail2ban_jails: {type: list, help: jails that must exist; fail2ban does not start one with a faulty configuration}
commands:
  status:
    argv: [/usr/bin/fail2ban-client, status]
    sudo: true
    exits: [0, 1, 255]
    read: {type: lines, empty: true}
  banned:
    argv: [/usr/bin/fail2ban-client, banned]
    sudo: true
    optional: true
    exits: [0, 1, 255]
    read: {type: lines, empty: true}
  jail:
    argv: [/usr/bin/fail2ban-client, status, "{each}"]
    each: fail2ban_jails
    sudo: true
    optional: true
    exits: [0, 1, 255]
    read: {type: lines, empty: true}
facts: |
  def after($text): [.[] | select(contains($text)) | split($text)[1] | trim] | first;
  def names: if . == null then null else split(",") | map(trim) | map(select(. != "")) end;
  # A Python list: [{'recidive': []}, {'sshd': ['192.0.2.66']}]
  def banned: if .status != "ran" then {} else
    try (.value | join(" ") | split("'") | join("\"") | fromjson | add // {}) catch null end;
  def of_each(f): [.jail.each // [] | .[] | {key: .name, value: (.value // [] | f)}] | from_entries;
  (.status | (.value // []) + (.stderr | lines)) as $said
  | {said: $said[0], jails: ($said | after("Jail list:") | names), banned: (.banned | banned),
     logs: of_each(after("File list:") // after("Journal matches:")), failed: of_each(after("Total failed:") | num),
     down: any($said[]; contains("Is fail2ban running") or contains("Unable to contact server")),
     denied: any($said[]; contains("Permission denied to socket"))}
  | .answers = (.down or .denied | not)
  | remember_gone("jail \(.jails[]? | select(one_of($params.fail2ban_jails) | not))"; $previous; $params.opsdeck_excepted)
rules:
  - when: .down
    state: crit
    say: '"fail2ban is not running"'
  - when: .denied
    state: unknown
    say: '"only root may use fail2ban-client"'
  - when: .answers and .jails == null
    state: unknown
    say: '"fail2ban-client did not list the jails: \(.said)"'
  - when: .answers and .banned == null
    state: unknown
    say: '"fail2ban-client did not list the banned addresses"'
  - when: .jails == []
    state: warn
    say: '"fail2ban has no jails, so it bans nobody"'
items: |
  [(.jails // [])[] as $jail | .logs[$jail] as $log
     | {name: $jail, state: (if $log == "" then "warn" else "ok" end),
        text: (if $log == "" then "has no log to read" elif $log then "reads \($log)" else "running" end)}]
  + [select(.jails) | (.logs | keys) - .jails | .[] | {name: ., state: "crit",
     text: "missing: it is not enabled, or its configuration is faulty"}]
  + [select(.jails[0]) | gone_items("warn")]
ok: '"\(.jails | length | count_text("jail"; "jails")): \(.jails | join(", "))"'
metrics:
  - {name: jails, unit: count, value: 'if .jails then .jails | length else null end'}
  - {name: banned, unit: count, value: '.banned | map_values(length)'}
  - {name: failed, unit: count, value: .failed}
detect:
  paths: [/usr/bin/fail2ban-client]
  units: [fail2ban.service]
