title: UniFi
about: >
  Asks a UniFi access point, switch or gateway whether it is connected to its controller (`mca-cli-op info`), and the
  UniFi Network application whether it is up (`/status`).
system: UniFi
source: none
list: 5
applies: {tags: [unifi]}
every: 5m
fail_after: 2
params:
  unifi_url: {type: text, help: "where the application listens, such as https://127.0.0.1:8443; not asked unless set"}
  unifi_curl: {type: text, default: /dev/null,
    help: a curl config file on the host with cacert or insecure for its certificate}
  unifi_version: {type: text, help: the firmware that the device should run}
commands:
  info:
    argv: [/usr/bin/mca-cli-op, info]
    present: /usr/bin/mca-cli-op
    read: fields
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{unifi_curl}", -w, "\\n%{json}",
      "{unifi_url}/status"]
    exits: any
    timeout: 15s
    read: http
    optional: true
facts: |
  (.status | body_object.meta) as $application
  | {device: .info.value, firmware: .info.value.Version, status: .info.value.Status,
     asked: (.status.status == "ran"), failure: (.status | curl_failure), code: (.status.value.code // 0),
     application: $application}
rules:
  - when: .device != null and .status == null
    state: unknown
    say: '"the device reports no status"'
  - when: .status != null and (.status | startswith("Connected") | not)
    state: warn
    say: '"not connected to its controller: \(.status)"'
  - when: .firmware != null and $params.unifi_version != null and .firmware != $params.unifi_version
    state: warn
    say: '"runs firmware \(.firmware) instead of \($params.unifi_version)"'
  - when: .failure == null and .application == null and .code >= 500
    state: crit
    say: '"the Network application answers HTTP \(.code)"'
  - when: .asked and .failure == null and .application == null and .code < 500
    state: unknown
    say: '"the answer is not from the Network application (HTTP \(.code)): check unifi_url"'
  - when: .application != null and .application.up != true
    state: crit
    say: '"the Network application is not up"'
items: '[.failure | named("Network application")]'
ok: >
  [(.device | select(. != null) | "\(.Model) connected, firmware \(.Version)"),
   (.application | select(. != null) | "Network application up, \(.server_version)")] | join("; ")
detect: {paths: [/usr/bin/mca-cli-op, /usr/lib/unifi], units: [unifi.service]}
