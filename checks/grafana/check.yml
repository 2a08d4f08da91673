title: Grafana
about: >
  Whether Grafana runs and reaches its database, and which of its alert rules fire.
system: Grafana
source: "grafana at 031712806f56: pkg/services/ngalert/api/prometheus/api_prometheus.go"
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
  # A rule's severity can be a template, which is filled in only in the labels of its alerts.
  def level: [(.alerts[]? | select(.state | startswith("Alerting") or startswith("Recovering")) | .labels.severity)
    // .labels.severity | severity_state] | worst;
  # A rule that is recovering keeps firing. Where missing data is allowed, an alert has the state "Normal (NoData)".
  def rule($folder): {name: "\($folder) \(.name)", state: (if .state == "recovering" then "firing" else .state end), level: level,
    no_data: any(.alerts[]?; .state | startswith("NoData")),
    error: (if .health == "error" then .lastError // "" else null end)};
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
  [.rules[]? | {name} + ([
     (select(.state == "firing") | {state: .level, text: "firing"}),
     (select(.state == "pending") | ok("pending")),
     (select(.error) | warn("cannot be evaluated\(.error | after_colon)")),
     (select(.no_data) | warn("its query returns no data"))] | select(. != []) | together(""))]
ok: >
  ["database \(.database)",
   (.rules | values | "no critical or warning alerts from \(length | count_text("rule"; "rules"))")] | join(", ")
metrics:
  - {name: firing, unit: count, value: '.rules | map(select(.state == "firing")) | length'}
detect: {paths: [/usr/sbin/grafana-server, /usr/share/grafana/bin/grafana], units: [grafana-server.service]}
