title: GitLab
about: >
  Asks GitLab whether it is alive and ready, including its database, cache and Gitaly (`/-/liveness` and
  `/-/readiness`). GitLab answers these only to addresses in its allow-list for monitoring; 127.0.0.1 is in it.
system: GitLab
source: "GitLab at 4555e1b21c36: lib/gitlab/health_checks/probes/collection.rb; at 0338625c4996: doc/administration/monitoring/health_check.md"
list: 5
applies: {tags: [gitlab]}
every: 2m
fail_after: 2
params:
  gitlab_url: {type: text, default: "http://127.0.0.1",
    help: the address of GitLab; its https name if Omnibus serves https itself}
  gitlab_curl: {type: text, default: /dev/null,
    help: a curl config file on the host with a CA certificate (cacert) or a Host header}
commands:
  readiness:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{gitlab_curl}", -w, "\\n%{json}",
      "{gitlab_url}/-/readiness?all=1"]
    exits: any
    timeout: 15s
    read: http
  liveness:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{gitlab_curl}", -w, "\\n%{json}",
      "{gitlab_url}/-/liveness"]
    exits: any
    timeout: 15s
    read: http
facts: |
  [.readiness, .liveness | select(.status == "ran")] as $probes
  | {failure: ([$probes[] | curl_failure | select(. != null)] | first),
     codes: [$probes[].value.code], statuses: [$probes[] | body_object.status],
     exception: (.readiness | body_object.message),
     parts: [.readiness | body_object // {} | to_entries[] | select(.key | endswith("_check"))
       | .key as $check | (.value | length > 1) as $has_shards | .value[]
       | {name: ([$check, (select($has_shards) | .labels.shard)] | join_nonempty(" ")), check: $check, status, message}]}
rules:
  - when: .failure == null and (.codes | holds(404))
    state: unknown
    say: >
      "GitLab answers HTTP 404: add this host's address to its allow-list for monitoring, or correct gitlab_url"
  - when: any(.codes[]; . >= 500) and (.statuses | holds("failed") | not)
    state: crit
    say: '"GitLab answers HTTP \(.codes | max)"'
  # GitLab calls itself ready as long as one shard of each kind works.
  - when: (.statuses | holds("failed")) or any(.parts[]; .status != "ok")
    state: crit
    say: >
      "not ready" + ([.exception, (.parts[] | select(.status != "ok") | "\(.name) (\(.message))")]
      | join_nonempty(", ") | after_colon)
  - when: .failure == null and any(.statuses[]; . == null) and all(.codes[]; . < 500 and . != 404)
    state: unknown
    say: '"the answer is not from GitLab: check gitlab_url"'
items: |
  [(.failure | named("gitlab")),
   (.parts[] | {name, in_summary: true} + if .status == "ok" then ok("ok") else crit(.status) end)]
ok: '"ready: \([.parts[].check | rtrimstr("_check")] | unique | join(", "))"'
detect: {paths: [/opt/gitlab/bin/gitlab-ctl], units: [gitlab-runsvdir.service]}
