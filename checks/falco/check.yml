title: Falco
about: >
  Whether Falco is running, and what its rules reported recently. Priority Error and above is critical, Warning is a
  warning, lower ones are only listed.
system: Falco (sysdig)
source: "falco 0.44.1: userspace/engine/formats.cpp, userspace/falco/outputs_file.cpp and webserver.cpp"
list: 4
applies: {tags: [falco]}
every: 5m
params:
  falco_url: {type: text, default: "http://127.0.0.1:8765", help: the address of Falco (sysdig)}
  falco_log: {type: text, default: /var/log/falco/events.log,
    help: the file with its events; set json_output and file_output in falco.yaml}
  falco_minutes: {type: number, unit: minutes, default: 60, help: how long an event counts}
  falco_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{falco_curl_config}",
           -w, "\\n%{json}", "{falco_url}/healthz"]
    exits: any
    read: http
    timeout: 15s
  events:
    argv: [/usr/bin/tail, -n, "1000", "{falco_log}"]
    sudo: true
    optional: true
    read: {type: json-lines, noise: true, empty: true}
    cap: 4M
facts: |
  $params.falco_minutes as $minutes
  | {trouble: (.health | http_problem("falco"; .status == "ok")),
     minutes: $minutes,
     events: (.events.value | map_unless_null(.output_fields as $of
       | {rule, priority: (.priority | ascii_downcase), at: (.time | epoch), user: $of["user.name"],
          container: ($of["container.name"] // $of["container.id"]), process: ($of["proc.cmdline"] // $of["proc.name"])}
       | select($now - .at <= $minutes * 60)))}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: '"Falco is not running: \(.trouble.text)"'
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .events == null
    state: unknown
    say: >
      "cannot read its events: enable json_output and file_output, and check the param falco_log;
      if there has been no event yet, create the empty file"
items: |
  {emergency: "crit", alert: "crit", critical: "crit", error: "crit", warning: "warn"} as $states
  | [.events // [] | group_by([.rule, .container])[] | .[0]
     | {name: (if .container == null or .container == "host" then .rule else "\(.rule) (\(.container))" end),
        state: ($states[.priority] // "ok"),
        text: ([([.priority, (.user | values | "user \(.)")] | join(", ")), .process] | join_nonempty(": "))}]
  | worst_items(50)
ok: '"Falco is running, no critical or warning events in \(.minutes) minutes"'
metrics:
  - {name: events, unit: count, value: '[.events[]] | length'}
valid_until: '[.events[]?.at + .minutes * 60 + 1] | next_time($now; 3600)'
detect: {paths: [/usr/bin/falco]}
