title: Prometheus alerts and targets
about: >
  Firing alerts, rules that Prometheus cannot evaluate, and targets that it cannot scrape. The label severity of an
  alert decides: critical, page, error, high and disaster are critical, info and none are only listed, all others are
  warnings.
system: Prometheus
list: 5
applies: {tags: [prometheus]}
every: 60s
params:
  prometheus_url: {type: text, default: "http://127.0.0.1:9090",
    help: "the address of Prometheus, with the path prefix if there is one"}
  prometheus_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  rules:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{prometheus_curl_config}",
           -w, "\\n%{json}", "{prometheus_url}/api/v1/rules"]
    exits: any
    read: http
    cap: 4M
    timeout: 15s
  targets:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{prometheus_curl_config}",
           -w, "\\n%{json}", "{prometheus_url}/api/v1/targets?state=active"]
    exits: any
    read: http
    cap: 4M
    timeout: 15s
  up:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{prometheus_curl_config}",
           -w, "\\n%{json}", "{prometheus_url}/api/v1/query?query=up"]
    exits: any
    read: http
    cap: 2M
    timeout: 15s
facts: |
  def problem: (body_object | select(.status == "error")
      | unknown("Prometheus refused the request: \(.error)"))
    // http_problem("prometheus"; .data | type == "object");
  def title: .labels
    | "\(.alertname) \(.instance // (if .pod then "\(.namespace)/\(.pod)" else .job end) // "")" | trim;
  def alert: {name: title, state, severity: .labels.severity,
    summary: (.annotations | .summary // .message // .description)};
  (.rules | body_object.data.groups) as $groups
  | (.targets | body_object.data.activeTargets) as $targets
  | {trouble: ((.rules | problem) // (.targets | problem) // (.up | problem)),
     rules: ($groups | map_unless_null(.rules[] | {name, lastError})),
     alerts: ($groups | map_unless_null(.rules[].alerts[]? | alert)),
     # A Prometheus without targets may still have the `up` of agents that write to it.
     targets: (if ($targets // []) != [] then
         $targets | map({name: "\(.labels.job) \(.labels.instance)", health, error: .lastError})
       else .up | body_object.data.result | map_unless_null({name: "\(.metric.job) \(.metric.instance)",
         health: (if .value[1] == "1" then "up" else "down" end)}) end)}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .trouble == null and .targets == []
    state: warn
    say: '"Prometheus has no targets to scrape"'
items: |
  (.alerts // [] | group_by(.name, .state) | map(.[0] + {count: length}
   | {name, state: (if .state == "firing" then .severity | severity_state else "ok" end),
      text: ([(if .count > 1 then "\(.state) \(.count) times" else .state end), .summary] | join_nonempty(": "))}))
  + [.rules[]? | select((.lastError // "") != "")
     | {name: "rule \(.name)"} + warn("cannot be evaluated: \(.lastError)")]
  + [.targets[]? | {name: "target \(.name)"} + if .health == "down" then warn(["down", .error] | join_nonempty(": "))
     elif .health != "up" then ok("not scraped yet") else empty end]
ok: >
  "no critical or warning alerts, \(.rules | length | count_text("rule"; "rules")),
  \(.targets | length | count_text("target"; "targets")) up"
metrics:
  - {name: firing, unit: count, value: '.alerts | map(select(.state == "firing")) | length'}
  - {name: pending, unit: count, value: '.alerts | map(select(.state == "pending")) | length'}
  - {name: targets, unit: count, value: '.targets | arrays | length'}
  - {name: targets_down, unit: count, value: '.targets | map(select(.health == "down")) | length'}
detect: {paths: [/usr/bin/prometheus, /usr/local/bin/prometheus, /opt/prometheus/prometheus], units: [prometheus.service]}
