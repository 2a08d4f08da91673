title: Anubis
about: >
  Whether Anubis, the proxy that makes browsers solve a challenge before they reach a site, is running, and how often it
  challenged or denied requests.
system: Anubis
source: "anubis 1.27.0: lib/metrics/metrics.go, lib/anubis.go, lib/policy/policy.go"
list: 4
applies: {tags: [anubis]}
every: 60s
params:
  anubis_url: {type: text, default: "http://127.0.0.1:9090", help: the address of its metrics}
  anubis_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{anubis_curl_config}",
           -w, "\\n%{json}", "{anubis_url}/healthz"]
    exits: any
    read: http
    timeout: 15s
  metrics:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{anubis_curl_config}",
           "{anubis_url}/metrics"]
    optional: true
    read: {type: openmetrics, names: [
      anubis_policy_results, anubis_challenges_issued, anubis_challenges_validated,
      anubis_failed_validations, anubis_proxied_requests_total]}
    cap: 1M
    timeout: 15s
facts: |
  (.health.value.text // "" | trim) as $health
  | {trouble: (if $health == "OK" then null elif $health == "NOT OK" then crit("Anubis is not serving")
       # Versions before 1.21 have only the metrics.
       elif .health.value.code == 404 and (.metrics.value | length) > 0 then null
       else .health | http_problem("anubis"; false) end),
     metrics: .metrics.value}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
# Anubis prints a counter only after it has counted something.
ok: '"Anubis is serving" + if .metrics == [] then ", but has counted no request yet" else "" end'
metrics:
  - name: challenges
    unit: count
    value: '.metrics | map(select(.name == "anubis_challenges_issued").value) | add'
  - name: validated
    unit: count
    value: '.metrics | map(select(.name == "anubis_challenges_validated").value) | add'
  - name: failed
    unit: count
    value: '.metrics | map(select(.name == "anubis_failed_validations").value) | add'
  - name: policy
    unit: count
    value: >
      .metrics | map(select(.name == "anubis_policy_results")) | group_by(.labels.action)
      | map({key: .[0].labels.action, value: (map(.value) | add)}) | from_entries
detect: {paths: [/usr/bin/anubis]}
