title: Gitea
about: >
  Asks Gitea or Forgejo for its health (`/api/healthz`), which only pings its database and cache, and for a repository,
  which makes it read the database.
system: Gitea, Forgejo
list: 5
applies: {tags: [gitea]}
every: 2m
fail_after: 2
params:
  gitea_url: {type: text, default: "http://127.0.0.1:3000", help: "the address of Gitea, Forgejo"}
  gitea_curl: {type: text, default: /dev/null,
    help: a curl config file on the host with a CA certificate (cacert) or a read-only token (oauth2-bearer)}
commands:
  health:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{gitea_curl}", -w, "\\n%{json}",
      "{gitea_url}/api/healthz"]
    exits: any
    timeout: 15s
    read: http
  search:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{gitea_curl}", -w, "\\n%{json}",
      "{gitea_url}/api/v1/repos/search?limit=1"]
    optional: true
    exits: any
    timeout: 15s
    read: http
facts: |
  (.health | body_object) as $health
  | {failure: (.health | curl_failure), code: .health.value.code, status: $health.status,
     search: {failure: (.search | curl_failure), code: .search.value.code, works: (.search | body_object.ok == true),
       error: (.search | body_object | .error // .message)},
     checks: [$health.checks // {} | to_entries[] | .key as $name | .value[] | {name: $name, status, output}]}
rules:
  - when: .failure == null and .status == null and .code >= 500
    state: crit
    say: '"Gitea answers HTTP \(.code)"'
  - when: .failure == null and .status == null and .code < 500
    state: unknown
    say: '"the answer is not from Gitea (HTTP \(.code)): check gitea_url"'
  - when: .status == "fail"
    state: crit
    say: >
      "Gitea reports a failure" +
      ([.checks[] | select(.status != "pass") | .name + if .output then " (\(.output))" else "" end]
       | join(", ") | after_colon)
  - when: .status == "pass" and .checks == []
    state: crit
    say: '"the installer is open, so any visitor can take over: restore app.ini, or finish the installation"'
  - when: (.status | one_of(["pass", "warn"])) and (.search.code >= 500 or .search.failure != null)
    state: crit
    say: '"Gitea cannot list repositories\(.search | .failure.text // .error // "HTTP \(.code)" | after_colon)"'
  - when: .status == "warn"
    state: warn
    say: '"Gitea reports a warning"'
  - when: .status | one_of([null, "pass", "warn", "fail"]) | not
    state: unknown
    say: '"Gitea reports the unknown status \(.status)"'
items: |
  [(.failure | named("gitea")),
   (.checks[] | {name, in_summary: true}
    + if .status == "pass" then ok("pass") elif .status == "warn" then warn("warn") else crit(.status) end)]
ok: >
  "healthy: \([.checks[].name] | join(", "))" +
  if .search.works then ", repository search"
  else "; reading the database is not checked: that needs a token in gitea_curl" end
detect: {paths: [/usr/local/bin/gitea, /usr/bin/gitea, /usr/local/bin/forgejo, /usr/bin/forgejo],
  units: [gitea.service, forgejo.service]}
