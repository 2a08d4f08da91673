title: Wazuh and OSSEC alerts
about: >
  Recent alerts of a Wazuh or OSSEC manager.
system: Wazuh, OSSEC
source: "wazuh 4.14.0: src/analysisd/alerts, src/analysisd/format/json_extended.c"
list: 4
applies: {tags: [wazuh]}
every: 5m
params:
  wazuh_minutes: {type: number, unit: minutes, default: 60, help: how long an alert counts}
  wazuh_alerts: {type: text, default: /var/ossec/logs/alerts/alerts.log, help: the log of alerts; alerts.json works too}
  wazuh_warn: {type: number, default: 7, help: warn from this rule level}
  wazuh_crit: {type: number, default: 12, help: critical from this rule level}
  wazuh_user: {type: text, default: wazuh, help: the account that reads the log}
  wazuh_group: {type: text, default: wazuh, help: the group with which the log is read}
commands:
  alerts:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{wazuh_user}:{wazuh_group}",
      /usr/bin/tail, -n, "2000", "{wazuh_alerts}"]
    sudo: true
    read: {type: lines, empty: true}
    cap: 2M
facts: |
  # alerts.log: blocks that start with "** Alert EPOCH.N:"; the first and the last one may be incomplete.
  def from_log: join("\n") | split("** Alert ")[1:] | map(lines | field("Rule") as $rule | select($rule)
    | {at: (.[0] | split(".") | first | num), rule: ($rule | words | .[0] | num),
       level: ($rule | words | .[2] | rtrimstr(")") | num), text: ($rule | split("'") | .[1:-1] | join("'")),
       place: (.[1] | words | .[4:] | join(" ")), ip: field("Src IP")});
  # alerts.json: an object on each line.
  def from_json: map(fromjson? | {at: (.timestamp | epoch), rule: (.rule.id | num), level: .rule.level,
    text: .rule.description, place: "\(.agent.name)->\(.location)", ip: .data.srcip});
  $params.wazuh_minutes as $minutes
  | (.alerts.value | if .[0] // "" | startswith("{") then from_json else from_log end) as $alerts
  # Wazuh begins an empty log every day.
  | {found: ($alerts != [] or .alerts.value == []), minutes: $minutes,
     warn: $params.wazuh_warn, crit: $params.wazuh_crit,
     alerts: [$alerts[] | select($now - .at <= $minutes * 60)]}
rules:
  - when: .found | not
    state: unknown
    say: '"the log contains no alerts"'
items: |
  . as $limit
  | [.alerts | map(select(.level >= $limit.warn)) | group_by([.rule, .place])[]
     | (map(.ip | values) | min) as $ip | .[0]
     | {name: .text, state: (if .level >= $limit.crit then "crit" else "warn" end),
        text: (["rule \(.rule)", "level \(.level)", .place, ($ip | values | "from \(.)")] | join_nonempty(", "))}]
  | worst_items(50)
ok: '"no alerts of level \(.warn) or higher within \(.minutes) minutes"'
metrics:
  - {name: alerts, unit: count, value: .alerts | length}
  - {name: max_level, unit: count, value: '.alerts | map(.level) | max // 0'}
valid_until: '[.alerts[].at + .minutes * 60 + 1] | next_time($now; 3600)'
detect: {paths: [/var/ossec/bin/agent_control], units: [wazuh-manager.service]}
