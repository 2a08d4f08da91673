title: Container registry
about: >
  Checks that a container registry answers at `/v2/`. Where they are configured, it also asks for the registry's own
  health at its debug address, and for the health of Harbor's components.
system: Container registries (Distribution, Harbor)
list: 5
applies: {tags: [registry]}
every: 2m
fail_after: 2
params:
  registry_url: {type: text, default: "http://127.0.0.1:5000", help: the address of the registry}
  registry_debug_url: {type: text, help: the registry's debug address; not asked unless set}
  harbor_url: {type: text, help: the address of Harbor; not asked unless set}
  registry_curl: {type: text, default: /dev/null,
    help: "a curl config file on the host, for read-only credentials or a CA certificate"}
commands:
  api:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{registry_curl}", -w, "\\n%{json}",
      "{registry_url}/v2/"]
    exits: any
    timeout: 15s
    read: http
  debug:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{registry_curl}", -w, "\\n%{json}",
      "{registry_debug_url}/debug/health"]
    exits: any
    timeout: 15s
    read: http
    optional: true
  harbor:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{registry_curl}", -w, "\\n%{json}",
      "{harbor_url}/api/v2.0/health"]
    exits: any
    timeout: 15s
    read: http
    optional: true
facts: |
  def answer: if .status == "ran" then {failure: curl_failure, code: .value.code, body: body_object} else null end;
  {api: (.api | answer), debug: (.debug | answer), harbor: (.harbor | answer)}
  # A registry answers {}, or asks for a login.
  | .valid = (.api.body == {} or any(.api.body.errors[]?; .code == "UNAUTHORIZED"))
  | .failing = ([.debug.body // {} | to_entries[] | "\(.key): \(.value)"] | join(", "))
rules:
  - when: .api.code >= 500
    state: crit
    say: '"the registry is unavailable (HTTP \(.api.code))\(.failing | after_colon)"'
  - when: .api.failure == null and .api.code != null and .api.code < 500 and (.valid | not)
    state: unknown
    say: '"the answer at /v2/ is not from a registry (HTTP \(.api.code)): check registry_url"'
  - when: .api.code < 500 and .failing != ""
    state: crit
    say: '"its own health check fails: \(.failing)"'
  - when: .debug != null and .debug.failure == null and .debug.body == null
    state: unknown
    say: '"no health status at the debug address (HTTP \(.debug.code)): check registry_debug_url"'
  - when: .harbor != null and .harbor.failure == null and .harbor.body.status == null
    state: unknown
    say: '"no health status from Harbor (HTTP \(.harbor.code)): check harbor_url"'
items: |
  [(.api.failure | named("api")), (.debug.failure | named("debug address")), (.harbor.failure | named("harbor")),
   (.harbor.body.components[]? | {name: "harbor \(.name)"}
    + if .status == "healthy" then ok("healthy") else crit("\(.status)\(.error | after_colon)") end),
   (.harbor.body | select(.status == "unhealthy" and all(.components[]; .status == "healthy"))
    | crit("unhealthy") | named("harbor"))]
ok: >
  ["answers" + if .api.code == 401 then ", login required" else "" end,
   if .debug == null then null else "its own health check passes" end,
   if .harbor == null then null else "Harbor is healthy" end] | join_nonempty("; ")
detect: {paths: [/usr/bin/docker-registry], units: [docker-registry.service]}
