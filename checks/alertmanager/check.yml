title: Alertmanager
about: >
  Active alerts in Alertmanager, and the state of its cluster. The label severity decides, as in the check prometheus.
  Silenced and inhibited alerts are listed but do not count.
system: Alertmanager
list: 5
applies: {tags: [alertmanager]}
every: 60s
params:
  alertmanager_url: {type: text, default: "http://127.0.0.1:9093", help: the address of Alertmanager}
  alertmanager_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  alerts:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{alertmanager_curl_config}",
           -w, "\\n%{json}", "{alertmanager_url}/api/v2/alerts"]
    exits: any
    read: http
    cap: 4M
    timeout: 15s
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{alertmanager_curl_config}",
           -w, "\\n%{json}", "{alertmanager_url}/api/v2/status"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
facts: |
  def title: .labels
    | "\(.alertname) \(.instance // (if .pod then "\(.namespace)/\(.pod)" else .job end) // "")" | trim;
  def status: if .state != "suppressed" then .state elif .silencedBy != [] then "silenced"
    elif .inhibitedBy != [] then "inhibited" else "muted" end;
  def alert: {name: title, status: (.status | status), suppressed: (.status.state == "suppressed"),
    severity: .labels.severity, summary: (.annotations | .summary // .message // .description)};
  {trouble: ((.alerts | http_problem("alertmanager"; type == "array"))
       // (.status | http_problem("alertmanager"; .cluster.status != null))),
   alerts: ((.alerts.value.body | arrays | map(alert)) // null),
   cluster: (.status | body_object.cluster)}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .cluster.status == "settling"
    state: warn
    say: '"the Alertmanager cluster is still settling: notifications may be sent twice"'
items: |
  [.alerts[]? | {name, state: (if .suppressed then "ok" else .severity | severity_state end),
     text: ([([.status, .severity] | join_nonempty(", ")), .summary] | join_nonempty(": "))}]
  | group_by(.name, .text) | map(.[0] + (if length > 1 then {text: "\(.[0].text) (\(length) times)"} else {} end))
ok: '"no critical or warning alerts, cluster \(.cluster.status)"'
metrics:
  - {name: active, unit: count, value: '.alerts | map(select(.suppressed | not)) | length'}
  - {name: suppressed, unit: count, value: '.alerts | map(select(.suppressed)) | length'}
  - {name: peers, unit: count, value: '.cluster.peers | arrays | length'}
detect: {paths: [/usr/bin/prometheus-alertmanager, /usr/local/bin/alertmanager, /opt/alertmanager/alertmanager],
  units: [prometheus-alertmanager.service, alertmanager.service]}
