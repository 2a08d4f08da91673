title: Cortex
about: >
  Whether Cortex answers, and whether some of its analyzers or responders are obsolete.
system: Cortex
list: 4
applies: {tags: [cortex]}
every: 5m
params:
  cortex_url: {type: text, default: "http://127.0.0.1:9001", help: the address of Cortex}
  cortex_curl_config: {type: text, default: /dev/null,
    help: a curl config file on the host with the API key of a user who has only the role read; needed to check analyzers and responders}
commands:
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{cortex_curl_config}",
           -w, "\\n%{json}", "{cortex_url}/api/status"]
    exits: any
    read: http
    timeout: 15s
  alerts:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{cortex_curl_config}",
           -w, "\\n%{json}", "{cortex_url}/api/alert"]
    exits: any
    read: http
    timeout: 15s
    optional: true
facts: |
  {trouble: (.status | http_problem("cortex"; .versions.Cortex != null)),
   version: (.status | body_object.versions.Cortex),
   alerts: [.alerts.value.body | arrays[]],
   key_refused: (is_set($params; "cortex_curl_config") and (.alerts.value.code == 401 or .alerts.value.code == 403))}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .key_refused
    state: unknown
    say: '"Cortex refuses the API key in the curl config file"'
items: |
  {ObsoleteAnalyzers: "some enabled analyzers are no longer in the catalogue",
   ObsoleteResponders: "some enabled responders are no longer in the catalogue"} as $texts
  | [.alerts[] | {name: .} + warn($texts[.] // "Cortex raises this alert")]
ok: '"Cortex \(.version) answers"'
detect: {paths: [/opt/cortex/bin/cortex]}
