title: Jellyfin
about: >
  Asks Jellyfin for its health (`/health`), which covers its database, and for its version.
system: Jellyfin
list: 5
applies: {tags: [jellyfin]}
every: 5m
fail_after: 2
params:
  jellyfin_url: {type: text, default: "http://127.0.0.1:8096", help: the address of Jellyfin}
  jellyfin_curl: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{jellyfin_curl}", -w, "\\n%{json}",
      "{jellyfin_url}/health"]
    exits: any
    timeout: 15s
    read: http
  info:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{jellyfin_curl}", -w, "\\n%{json}",
      "{jellyfin_url}/System/Info/Public"]
    exits: any
    timeout: 15s
    read: http
    optional: true
facts: |
  (.info | body_object) as $info
  | {failure: (.health | curl_failure), code: .health.value.code,
     health: (.health.value.text // "" | trim | if one_of(["Healthy", "Degraded", "Unhealthy"]) then . else null end),
     version: $info.Version, wizard_open: ($info.StartupWizardCompleted == false)}
rules:
  - when: .health == "Unhealthy"
    state: crit
    say: '"Jellyfin is unhealthy: its database does not answer"'
  - when: .health == "Degraded"
    state: warn
    say: '"Jellyfin is degraded"'
  - when: .failure == null and .health == null and .code == 503
    state: warn
    say: '"Jellyfin is starting"'
  - when: .failure == null and .health == null and .code != 503 and .code >= 500
    state: crit
    say: '"Jellyfin answers HTTP \(.code)"'
  - when: .failure == null and .health == null and .code != null and .code < 500
    state: unknown
    say: '"the answer is not from Jellyfin (HTTP \(.code)): check jellyfin_url"'
  - when: .wizard_open
    state: warn
    say: '"the startup wizard is unfinished: anybody who opens it becomes administrator"'
items: '[.failure | named("jellyfin")]'
ok: '"healthy, version \(.version // "unknown")"'
detect: {paths: [/usr/lib/jellyfin/bin/jellyfin, /usr/bin/jellyfin]}
