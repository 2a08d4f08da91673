title: Grafana
about: >
  Whether Grafana runs and reaches its database, and which of its alert rules fire.
system: Grafana
list: 5
applies: {tags: [grafana]}
every: 60s
params:
  grafana_url: {type: text, default: "http://127.0.0.1:3000", help: the address of Grafana}
  grafana_curl_config: {type: text, default: /dev/null,
    help: a curl config file on the host with the token of a service account with the role Viewer; needed to check the rules}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{grafana_curl_config}",
           -w, "\\n%{json}", "{grafana_url}/api/health"]
    exits: any
    read: http
    timeout: 15s
  rules:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{grafana_curl_config}",
           -w, "\\n%{json}", "{grafana_url}/api/prometheus/grafana/api/v1/rules"]
    exits: any
    read: http
    cap: 4M
    timeout: 15s
    optional: true
facts: |
  def rule($folder): {name: "\($folder) \(.name)", state, level: (.labels.severity | severity_state),
    error: (if .health == "error" then .lastError else null end)};
  (.health | body_object.database) as $database
  | {trouble: ((if $database then null else .health | http_problem("grafana"; .database != null) end)
       // (if is_set($params; "grafana_curl_config") then .rules | http_problem("grafana"; .data.groups != null) else null end)),
     database: $database,
     rules: (.rules | body_object.data.groups | map_unless_null(.file as $folder | .rules[] | rule($folder)))}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .database != null and .database != "ok"
    state: crit
    say: '"Grafana cannot reach its database: \(.database)"'
items: |
  [.rules[]? | {name} + if .error then warn("cannot be evaluated: \(.error)")
    elif .state == "firing" then {state: .level, text: "firing"}
    elif .state == "pending" then ok("pending")
    else empty end]
ok: >
  ["database \(.database)",
   (.rules | values | "no critical or warning alerts from \(length | count_text("rule"; "rules"))")] | join(", ")
metrics:
  - {name: firing, unit: count, value: '.rules | map(select(.state == "firing")) | length'}
detect: {paths: [/usr/sbin/grafana-server, /usr/share/grafana/bin/grafana]}
