title: TheHive
about: >
  Whether TheHive is healthy, and whether its connectors reach Cortex and MISP.
system: TheHive
source: "TheHive 4.1.24: controllers/v0/StatusCtrl.scala, Connector.scala; the source of version 5 is not public"
list: 4
applies: {tags: [thehive]}
every: 60s
params:
  thehive_url: {type: text, default: "http://127.0.0.1:9000", help: the address of TheHive}
  thehive_status: {type: text, default: /api/status,
    help: "the path of its status; in version 5, /api/v1/status/public"}
  thehive_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{thehive_curl_config}",
           -w, "\\n%{json}", "{thehive_url}/api/health"]
    exits: any
    read: http
    timeout: 15s
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{thehive_curl_config}",
           -w, "\\n%{json}", "{thehive_url}{thehive_status}"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
facts: |
  (.health.value.text // "" | trim | ascii_downcase) as $health
  | (.status | body_object) as $status
  | {trouble: ((.health | http_problem("thehive"; ["ok", "warning", "error"] | holds($health)))
       // (.status | http_problem("thehive"; .versions.TheHive != null))),
     health: $health,
     version: $status.versions.TheHive,
     connectors: [$status.connectors // {} | to_entries[] | .key as $connector | .value | select(.enabled != false)
       | if (.servers | length) == 0 then {name: $connector, status, unused: (.servers == [])}
         else .servers[] | {name: "\($connector) \(.name)", status} end],
     schema: [$status.schemaStatus[]? | select(.error != null or .currentVersion != .expectedVersion)
       | {name, error: (.error // "version \(.currentVersion), not \(.expectedVersion)")}]}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .health == "error"
    state: crit
    say: '"TheHive reports an error"'
  - when: .health == "warning"
    state: warn
    say: '"TheHive reports a warning: its database or a connector fails"'
items: |
  # A connector has no status, or CHECKING, until its servers have answered for the first time.
  [.connectors[] | (.status // "checking" | ascii_downcase) as $status
   | {name} + if .unused then warn("has no servers: add one, or disable the connector")
     else {state: ({ok: "ok", checking: "ok", warning: "warn"}[$status] // "crit"), text: $status} end]
  + [.schema[] | {name: "schema \(.name)"} + warn(.error)]
ok: '"TheHive \(.version) is \(.health)"'
detect: {paths: [/opt/thehive/bin/thehive], units: [thehive.service]}
