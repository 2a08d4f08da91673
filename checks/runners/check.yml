title: CI runners
about: >
  Checks CI runners of GitLab, Gitea and Forgejo from both sides. On a host with a runner it checks the service, and
  with `gitlab-runner verify` whether the server knows the runner. From the servers in runner_apis it reads the list of
  runners.
system: GitLab Runner, Gitea act_runner
source: "gitlab-runner 19.3.0: commands/verify.go, network/gitlab.go, log/runner_formatter.go"
list: 5
applies: {tags: [runners]}
every: 5m
fail_after: 2
params:
  runner_apis:
    type: list
    help: the servers whose lists of runners are read
    keys:
      curl: {type: text, default: /dev/null, help: a curl config file on the host with a read-only token}
      url: {type: text, required: true,
        help: "https://GITLAB/api/v4/runners/all?per_page=100 or https://GITEA/api/v1/admin/actions/runners"}
  runners_ignore: {type: list, help: runners that may be offline}
commands:
  services:
    argv: [/usr/bin/systemctl, show, -p, "Id,LoadState,ActiveState,SubState", gitlab-runner.service,
      act_runner.service, act-runner.service, gitea-act-runner.service, forgejo-runner.service]
    optional: true
    read: {type: fields, separator: "=", blocks: true}
  verify:
    argv: [/usr/bin/gitlab-runner, verify]
    sudo: true
    present: /usr/bin/gitlab-runner
    exits: [0, 1]
    timeout: 60s
    read: {type: lines, empty: true}
  api:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{each.curl}", -w, "\\n%{json}",
      "{each.url}"]
    exits: any
    timeout: 15s
    read: http
    cap: 2M
    each: runner_apis
facts: |
  def runner: {name: ([.description, .name, "runner \(.id)"] | map(select(. != null and . != "")) | first),
    paused: (.paused or .disabled),
    state: (if .status | one_of(["online", "idle", "active"]) then "online" else .status end)};
  # gitlab-runner prints colour codes even without a terminal.
  def messages: .verify.stderr // "" | lines[] | gsub("\u001b\\[[0-9;]*m"; "");
  {services: [.services.value[]? | select(.LoadState != "not-found")
     | {name: (.Id | rtrimstr(".service")), state: .ActiveState}],
   # "Verifying runner... is alive        runner=x7Kq2mZ4P"
   verified: (if .verify.status != "ran" then null else [messages | split("Verifying runner... ")[1]
     | select(. != null) | {name: "runner \(split("runner=")[1] | words[0])", result: split("  ")[0]}] end),
   error: ([messages | select(startswith("FATAL: ") or startswith("ERROR: "))] | first),
   # GitLab answers with a list, Gitea with an object that has one.
   servers: [.api.each[]? | select(.status == "ran")
     | (.value.body | if type == "object" then .runners else . end) as $runners
     | {name, failure: curl_failure, code: .value.code,
        runners: (if $runners | type == "array" then $runners | map(runner) else null end)}]}
rules:
  - when: .verified == [] and .error != null
    state: unknown
    say: '"gitlab-runner could not verify its runners: \(.error)"'
  - when: .verified == [] and .error == null
    state: unknown
    say: '"gitlab-runner has no registered runners, or cannot read its configuration"'
  - when: .services == [] and .verified == null and .servers == []
    state: unknown
    say: '"this host has no runner service, and runner_apis names no server"'
items: |
  def online: .state == "online" and (.paused | not);
  [(.services[] | {name} + if .state == "active" then ok("running") else crit("not running (\(.state))") end),
   (.verified[]? | {name} +
     if .result | one_of(["is alive", "is valid"]) then ok("known to its server")
     elif .result | one_of(["is removed", "is not valid"]) then crit("removed from its server")
     else warn("could not be verified") end),
   (.servers[] | {name} +
     if .failure != null then .failure
     elif .code == 401 or .code == 403 then unknown("refuses the token: check the header in the curl config file")
     elif .code >= 500 then crit("answers HTTP \(.code)")
     elif .runners == null then unknown("the answer lists no runners (HTTP \(.code)): check its url")
     elif .runners == [] then unknown("has no runners")
     elif any(.runners[]; online) then
       ok("\([.runners[] | select(online)] | length) of \(.runners | length) runners online")
     else crit("no runner is online: jobs are waiting") end),
   (.servers[] | .name as $server | .runners[]? | select(online or (.name | one_of($params.runners_ignore)) | not)
    | {name: "\($server): \(.name)"} +
      if .paused then warn("paused")
      else warn(.state | split("_") | join(" ")) end)]
ok: >
  [if .services == [] then null else ([.services[].name] | join(", ")) + " running" end,
   if .verified == null then null else "\(.verified | length | count_text("runner"; "runners")) verified" end,
   (.servers[] | "\(.name): \(.runners | length | count_text("runner"; "runners"))")] | join_nonempty("; ")
metrics:
  - {name: online, unit: count, value: '.servers | by_name([.runners[] | select(.state == "online")] | length)'}
detect: {paths: [/usr/bin/gitlab-runner, /usr/local/bin/act_runner, /usr/bin/forgejo-runner],
  units: [gitlab-runner.service, act_runner.service, forgejo-runner.service]}
