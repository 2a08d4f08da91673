title: Cortex
about: >
  Whether Cortex answers, and whether some of its analyzers or responders are obsolete.
system: Cortex
source: "Cortex 4.1.0: StatusCtrl.scala, Authenticated.scala, ErrorHandler.scala"
list: 4
applies: {tags: [cortex]}
every: 5m
params:
  cortex_url: {type: text, default: "http://127.0.0.1:9001", help: the address of Cortex}
  cortex_curl_config: {type: text, default: /dev/null,
    help: a curl config file on the host with the API key of a user who has only the role read; needed to check the database and the analyzers and responders}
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
  # /api/status does not use the database, so only the request with the key shows whether that works.
  is_set($params; "cortex_curl_config") as $has_key
  | ($has_key and (.alerts.value.code | IN(401, 403))) as $key_refused
  | {trouble: ((.status | http_problem("cortex"; .versions.Cortex != null))
       // if $has_key and ($key_refused | not) then .alerts | http_problem("cortex"; type == "array") else null end),
     version: (.status | body_object.versions.Cortex),
     alerts: [.alerts.value.body | arrays[]],
     key_refused: $key_refused}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .key_refused
    state: unknown
    say: '"Cortex refuses the API key in the curl config file, or cannot look it up in Elasticsearch"'
items: |
  {ObsoleteAnalyzers: "some enabled analyzers are no longer in the catalogue",
   ObsoleteResponders: "some enabled responders are no longer in the catalogue"} as $texts
  | [.alerts[] | {name: .} + warn($texts[.] // "Cortex raises this alert")]
ok: '"Cortex \(.version) answers"'
detect: {paths: [/opt/cortex/bin/cortex], units: [cortex.service]}
