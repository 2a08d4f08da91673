title: Netdata
about: >
  The alarms that Netdata has raised on this host.
system: Netdata
list: 5
applies: {tags: [netdata]}
every: 60s
params:
  netdata_url: {type: text, default: "http://127.0.0.1:19999", help: the address of Netdata}
  netdata_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  alarms:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{netdata_curl_config}",
           -w, "\\n%{json}", "{netdata_url}/api/v1/alarms"]
    exits: any
    read: http
    cap: 2M
    timeout: 15s
  info:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{netdata_curl_config}",
           -w, "\\n%{json}", "{netdata_url}/api/v1/info"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
    optional: true
facts: |
  {normal: (.info | body_object.alarms.normal),
   trouble: (.alarms | http_problem("netdata"; .alarms | type == "object")),
   enabled: (.alarms | body_object.status),
   raised: (.alarms | body_object.alarms | map_unless_null(select(.status == "WARNING" or .status == "CRITICAL")
     | {name, chart, status, info: (.summary // .info), silenced: (.silenced or .disabled)}))}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .enabled == false
    state: warn
    say: '"health monitoring is switched off in Netdata"'
items: |
  [.raised[]? | {name: "\(.name) \(.chart)",
     state: (if .silenced then "ok" elif .status == "CRITICAL" then "crit" else "warn" end),
     text: ([(if .silenced then "silenced" else .status | ascii_downcase end), .info] | join_nonempty(": "))}]
  | worst_items(100)
ok: '"no alarms raised\(if .normal then " (\(.normal) are normal)" else "" end)"'
metrics:
  - {name: critical, unit: count, value: '.raised | map(select(.status == "CRITICAL")) | length'}
  - {name: warning, unit: count, value: '.raised | map(select(.status == "WARNING")) | length'}
detect: {paths: [/usr/sbin/netdata, /opt/netdata/bin/netdata], units: [netdata.service]}
