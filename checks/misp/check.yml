title: MISP
about: >
  Whether MISP answers and its background workers run. Without them, feeds are not fetched and events are not published.
system: MISP
source: "MISP 2.5.1: app/Model/Server.php, app/Controller/ServersController.php"
list: 4
applies: {tags: [misp]}
every: 5m
params:
  misp_url: {type: text, default: "https://127.0.0.1", help: the address of MISP}
  misp_curl_config: {type: text, default: /dev/null,
    help: 'a curl config file on the host with the headers Authorization (a read-only key of a site admin) and "Accept: application/json"'}
  misp_jobs: {type: integer, unit: count, default: 1000, help: how many jobs may wait}
commands:
  workers:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{misp_curl_config}",
           -w, "\\n%{json}", "{misp_url}/servers/getWorkers"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
  version:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{misp_curl_config}",
           -w, "\\n%{json}", "{misp_url}/servers/getVersion"]
    exits: any
    read: http
    timeout: 15s
    optional: true
facts: |
  # If background jobs are turned off, the answer is a list with one sentence, in the user's language.
  def is_turned_off: type == "array" and map(type) == ["string"];
  {trouble: (.workers | http_problem("misp"; is_turned_off or any(.[]; .ok? != null))),
   version: (.version | body_object.version),
   jobs_max: $params.misp_jobs,
   queues: [.workers | body_object // {} | to_entries[] | select(.value.ok? != null)
     | {name: .key, jobs: .value.jobCount, ok: .value.ok, workers: (.value.workers | length),
        dead: (.value.workers // [] | map(select(.ok | not)) | length)}]}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
items: |
  .jobs_max as $max
  | [.queues[] | {name} + if .workers == 0 then crit("no worker is running")
     elif .dead == .workers then crit("\(.dead) of \(.workers) workers are dead")
     elif .dead > 0 then warn("\(.dead) of \(.workers) workers are dead")
     elif .jobs > $max then warn("more than \($max) jobs are waiting")
     elif .ok then ok(.workers | count_text("worker"; "workers"))
     else warn("MISP reports a problem") end]
ok: >
  "MISP \(.version // "answers"), " + if .queues == [] then "background jobs are turned off" else "all workers are running" end
metrics:
  - {name: jobs, unit: count, value: .queues | by_name(.jobs)}
detect: {paths: [/var/www/MISP/app/Console/cake]}
