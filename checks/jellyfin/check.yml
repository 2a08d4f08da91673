title: Jellyfin
about: >
  Asks Jellyfin for its health (`/health`), which covers its database, and for its version.
system: Jellyfin
source: "jellyfin 10.11.0: Jellyfin.Server/HealthChecks and ServerSetupApp, Jellyfin.Api/Middleware"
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
  | {asked: (.health.status == "ran"), failure: (.health | curl_failure), code: .health.value.code, redirect: .health.value.redirect,
     health: (.health.value.text // "" | trim | if one_of(["Healthy", "Degraded", "Unhealthy"]) then . else null end),
     version: $info.Version, wizard_open: ($info.StartupWizardCompleted == false)}
rules:
  - when: .health == "Unhealthy"
    state: crit
    say: '"Jellyfin is unhealthy: it failed to start, or its database does not answer"'
  # While it starts, version 10.11 answers Degraded, and earlier ones answer HTTP 503.
  - when: .health == "Degraded" or (.failure == null and .health == null and .code == 503)
    state: warn
    say: '"Jellyfin is starting"'
  - when: .failure == null and .health == null and .code != 503 and .code >= 500
    state: crit
    say: '"Jellyfin answers HTTP \(.code)"'
  - when: .failure == null and .health == null and .asked and .code < 500
    state: unknown
    say: >
      if .redirect then "the request is redirected to \(.redirect): correct jellyfin_url, which must include the base URL"
      else "the answer is not from Jellyfin (HTTP \(.code // "status missing")): check jellyfin_url" end
  - when: .wizard_open
    state: warn
    say: '"the startup wizard is unfinished: anybody who opens it becomes administrator"'
items: '[.failure | named("jellyfin")]'
ok: '"healthy, version \(.version // "unknown")"'
detect: {paths: [/usr/lib/jellyfin/bin/jellyfin, /usr/bin/jellyfin], units: [jellyfin.service]}
