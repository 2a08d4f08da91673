title: Wazuh and OSSEC alerts
about: >
  Recent alerts of a Wazuh or OSSEC manager. Params: wazuh_alerts
  (/var/ossec/logs/alerts/alerts.log; alerts.json works too); wazuh_minutes, for how long alerts
  count (60); wazuh_warn (7) and wazuh_crit (12), the rule levels.
  The log is read as wazuh_user (wazuh) and wazuh_group (wazuh).
system: Wazuh, OSSEC
list: 4
applies: {tags: [wazuh]}
every: 5m
commands:
  alerts:
    argv: [/usr/bin/setpriv, "--reuid={wazuh_user|wazuh}", "--regid={wazuh_group|wazuh}", --clear-groups,
      /usr/bin/tail, -n, "2000", "{wazuh_alerts|/var/ossec/logs/alerts/alerts.log}"]
    sudo: true
    read: lines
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
  ($params.wazuh_minutes // 60) as $minutes
  | (.alerts.value | if .[0] // "" | startswith("{") then from_json else from_log end) as $alerts
  | {found: ($alerts != []), minutes: $minutes,
     warn: ($params.wazuh_warn // 7), crit: ($params.wazuh_crit // 12),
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
  | .[:50]
ok: '"no alerts of level \(.warn) or higher within \(.minutes) minutes"'
metrics:
  - {name: alerts, unit: count, value: .alerts | length}
  - {name: max_level, unit: count, value: '.alerts | map(.level) | max // 0'}
valid_until: '[.alerts[].at + .minutes * 60 + 1] | next_time($now; 3600)'
detect: {paths: [/var/ossec/bin/agent_control]}
