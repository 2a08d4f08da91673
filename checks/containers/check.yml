title: Containers
system: Podman, Docker
list: 1
about: >
  Finds containers of podman and docker that are unhealthy, keep restarting, ran out of memory or exited with an error,
  and those that should run but do not. A service that disappears is a warning for one day. Root's containers
  are checked, not those of other users. Agents, and operators on a host with sudo lines, get the log of a container only
  if the param containers lists it or it goes to the journal.
applies: {tags: [containers]}
every: 60s
verify: {within: 60s, stays: 30s}
view: containers
params:
  containers: {type: list, help: containers that must run; these are inspected in detail}
# Only the fields that are needed: command lines and labels can hold secrets.
commands:
  podman:
    # Podman 4.3 has no field Restarts, and fails if it is asked for it.
    argv: [/usr/bin/podman, ps, -a, --no-trunc, --format,
      '{"Id": {{json .ID}}, "Names": [{{json .Names}}], "Image": {{json .Image}}, "Ports": {{json .Ports}},
      "State": {{json .ListContainer.State}}, "Status": {{json .Status}}, "ExitCode": {{.ExitCode}},
      "StartedAt": {{.StartedAt}}, "AutoRemove": {{.AutoRemove}},
      {{if gt (len (split (json .ListContainer) "\"Restarts\":")) 1}} "Restarts": {{.Restarts}}, {{end}}
      "Labels": { {{with index .Labels "com.docker.compose.project"}}
      "com.docker.compose.project": {{json .}} {{end}} } }']
    sudo: true
    present: /usr/bin/podman
    read: {type: json-lines, empty: true}
    cap: 2M
  died:
    argv: [/usr/bin/podman, events, --since, 10m, --stream=false, --filter, event=died,
      --format, '{"ID": {{json .ID}}, "Code": {{json .ContainerExitCode}} }']
    sudo: true
    present: /usr/bin/podman
    read: {type: json-lines, empty: true}
  restarted:
    argv: [/usr/bin/podman, ps, --no-trunc, --filter, restart-policy=always, --filter, restart-policy=unless-stopped,
      --format, '{{.ID}}']
    sudo: true
    optional: true
    present: /usr/bin/podman
    timeout: 4s
    read: {type: lines, empty: true}
  podman_inspect:
    argv: [/usr/bin/podman, container, inspect, "{each}"]
    each: containers
    sudo: true
    optional: true
    present: /usr/bin/podman
    exits: [0, 125]
    timeout: 6s
    read: {type: json, empty: true}
  docker:
    argv: [/usr/bin/docker, ps, -a, --no-trunc, --format,
      'table {{.ID}}\t{{.Image}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}']
    sudo: true
    present: /usr/bin/docker
    read: {type: table, separator: columns}
    cap: 2M
  ended:
    argv: [/usr/bin/docker, events, --since, 10m, --until, 0s, --filter, event=die, --filter, event=oom,
      --filter, event=kill, --format, '{{.Time}} {{.Type}} {{.Action}} {{.Actor.ID}} {{.Actor.Attributes.exitCode}}']
    sudo: true
    present: /usr/bin/docker
    read: {type: lines, empty: true}
  docker_inspect:
    argv: [/usr/bin/docker, inspect, --type, container, "{each}"]
    each: containers
    sudo: true
    optional: true
    present: /usr/bin/docker
    exits: [0, 1]
    timeout: 6s
    read: {type: json, empty: true}
  usage:
    script: usage.sh
    optional: true
    present: /sys/fs/cgroup
    timeout: 4s
    read: lines
logs: container-log {item}
facts: |
  # Docker prints "Up 20 seconds (healthy)", "Exited (137) 2 days ago", "Restarting (3) 6 seconds ago", "Created"
  def docker_state: if endswith("(Paused)") then "paused" elif startswith("Up ") then "running"
    else words[0] // "" | ascii_downcase end;
  def short_image: (. // "" | split("@")[0] // "" | split("/") | last)
    | if . != null and startswith("sha256:") then .[7:19] else . end;
  def project: .["com.docker.compose.project"];
  # "Up 3 weeks" is coarse, so keep the last estimate while it fits. Docker rounds to the nearest hour.
  def estimate_start($before): (.status | split(" (")[0] | words) as $words
    | ({second: 1, minute: 60, hour: 3600, day: 86400, week: 604800, month: 2592000, year: 31536000}
       | .[$words | last | rtrimstr("s")]) as $unit
    | if $unit == null then null else ($now - ($words[1] | num // 1) * $unit) as $start
      | if $before.up != null and ($before.status == .status or ($before.up > $start - $unit - 30
          and $before.up < $start + (if $unit >= 3600 then 1830 else 30 end)))
        then $before.up else $start end end;
  def seconds_up: .status // "" | if startswith("Up ") and contains("second") then words[1] | num // 0 else null end;
  # The share of one CPU since the last run. A restart sets the counter back.
  def cpu_since($before; $seconds):
    if .cpu_time == null or $before.cpu_time == null or .cpu_time < $before.cpu_time then null
    elif $seconds > 0 then ((.cpu_time - $before.cpu_time) / $seconds / 1000 | round) / 1000
    elif $seconds == 0 then $before.cpu
    else null end;
  # The facts are limited in size, and a host may have hundreds of containers.
  def compact: del(.listens, (.deaths, .new_restarts, .young | select(. == 0)),
    (.[] | select(. == null or . == false or . == [])));
  # The usage alone is nothing to judge by.
  if any(del(.usage)[]; .status == "ran") then . else error("found neither podman nor docker") end
  | ([.usage.value[]? | words | {key: (.[0] // ""), value: (.[1:] | map(num))}] | from_entries) as $usage
  | $usage.uptime[0] as $uptime
  | (if $uptime and $previous.uptime then $uptime - $previous.uptime else null end) as $seconds
  | [.ended.value[]? | words] as $events
  # An exit right after a signal from Docker was asked for, as when an upgrade stops a project to copy its data.
  | [$events | group_by(.[3])[] | . as $own | keys[] | select($own[.][2] == "die")
     | {id: $own[.][3], asked: (. > 0 and $own[. - 1][2] == "kill")}] as $exits
  | [.died.value[]?.ID, ($exits[] | select(.asked | not).id)] as $deaths
  | [$events[] | select(.[2] == "oom") | .[3]] as $out_of_memory
  # The containers that ended by a SIGKILL which Docker did not send.
  | ([(.died.value[]? | select(.Code == 137).ID), ($events[] | select(.[4] == "137") | .[3])]
     - [$events[] | select(.[2] == "kill") | .[3]]) as $sigkills
  | ($previous.kills != null and $usage.kills[0] > $previous.kills) as $new_kills
  | ([.podman_inspect, .docker_inspect | .each[]?.value[]? | {key: (.Name | ltrimstr("/")), value: .}]
     | from_entries) as $inspected
  | ([$previous.containers[]? | {key: .id, value: .}] | from_entries) as $before
  | [$previous.containers[]? | select(.service and .up).name] as $services
  | (.restarted.value | list) as $restarted
  | {unread: any(.podman, .docker; .status != "ran" and .status != "absent"), uptime: $uptime, kills: $usage.kills[0],
     containers: [
       (.podman.value[]? | list[] | {id: .Id, name: .Names[0], state: .State, status: .Status, code: .ExitCode,
         engine: "podman", restarts: .Restarts, kept: (.AutoRemove == false), listens: ((.Ports | length) > 0),
         up: .StartedAt, image: .Image, project: (.Labels | project)}),
       (.docker.value[]? | select(.NAMES | is_drill | not) | {id: .["CONTAINER ID"], name: .NAMES, state: (.STATUS | docker_state), status: .STATUS,
         code: (.STATUS | split("(")[1] // "" | split(")")[0] | num), listens: ((.PORTS | length) > 0),
         image: .IMAGE})
       | .id as $id | $inspected[.name] as $details | $before[$id] as $before
       | .deaths = ([$deaths[] | select(. == $id)] | length)
       | .was_stopped = ([$exits[] | select(.id == $id)] | last.asked)
       | .out_of_memory = ($details.State.OOMKilled == true or ($id | one_of($out_of_memory)))
       # Docker soon forgets its events, and a restart resets the container's count of kills. What remains then
       # is an exit by SIGKILL while the host's count rose.
       | .kills = $usage["kills-\($id // "" | .[:12])"][0]
       | .sigkills = ([$sigkills[] | select(. == $id)] | length)
       | .killed_at = ([$before.killed_at, ($events[] | select(.[2] == "oom" and .[3] == $id) | .[0] | num | [., $now] | min),
           (select($new_kills and (.kills > ($before.kills // 0) or .sigkills > ($before.sigkills // 0))) | $now)]
           | max | if . > $now - 600 then . else null end)
       # A job may end, a service may not. A service has run with a port, a health check or a restart policy, or for
       # days. It stays one when a new container replaces it while it runs.
       | .ran = ($before.ran or .state == "running")
       | .service = ($before.service or (.name | one_of($services)) or (.state == "running"
           and (.listens or ($id | one_of($restarted)) or any(.status | contains("health", "day", "week", "month", "year"); .))))
       # Docker does not list the restart policy. But a container with such a policy stays down only if it was stopped.
       | .cut_short = (.state != "running" and ($before.cut_short or .was_stopped))
       | .in_swarm = (.name | split(".") | length >= 3 and (last | length) == 25)
       | .error = $details.State.Error
       | .restarts = (.restarts // $details.RestartCount)
       | .new_restarts = (.restarts // 0) - ($before.restarts // .restarts // 0)
       # When it started, if that was less than a minute ago, and how many looks in a row found it newly started.
       | .began = (if seconds_up then $now - seconds_up else null end)
       # A busy host answers late, so the same start can seem later than it did before.
       | (if .began and seconds_up > ($before | seconds_up) then 30 else 5 end) as $tolerance
       | .young = (if .began == null or $before == null then 0
                   elif .began > ($before.began // 0) + $tolerance then $before.young + 1 else $before.young end)
       | .image |= short_image
       | .project //= ($details.Config.Labels | project)
       | if .state == "running" then
           .up = ((.up | numbers) // ($details.State.StartedAt | strings | epoch | select(. > 0))
             // estimate_start($before))
           | $usage[.id // "" | .[:12]] as [$cpu_time, $memory]
           | . + {$cpu_time, $memory} | .cpu = cpu_since($before; $seconds)
         else .up = null end
       | compact]}
  | remember_retired($params.opsdeck_retired; [.containers[] | select(.state | IN("running", "restarting", "paused")).name]; $previous; $now)
  | (.retired // {} | keys) as $retired
  # Orchestrators and CI runners remove their containers all the time.
  | . as {$unread, $containers}
  | ([$previous.lasting[]?.name] | INDEX(.)) as $lasted
  | ([$previous.lasting[]?, ($previous.containers[]? | select(.service or $lasted[.name // ""]))] | INDEX(.name)) as $earlier
  | .lasting = [($containers[] | select(.state == "running" and (.service or .kept or (.status | contains("hours"))))
       | select(.in_swarm or (.name | test("^(k8s_|runner-|wp_|drone-|[A-Z]+-ACTIONS-|[0-9a-f]{12,}[_-]|$)")) | not)
       | {name}),
     ($previous.lasting[]? | select(.name | IN($containers[].name, $retired[]) | not)
       | .image //= $earlier[.name].image
       | if $unread then . else .gone //= $now | select(.gone > $now - 86400) end)]
  # Docker shows an ID in place of a tag that has moved on. That is no new image until the container is replaced.
  | ([$containers[] | $earlier[.name // ""] as $old | select($old.image and .image)
       | if .image != $old.image and (.id != $old.id or (.image | test("^[0-9a-f]{12}$") | not))
         then "image of \(.name): \($old.image) → \(.image)"
         elif .id != $old.id then "container \(.name) recreated from \(.image)" else empty end
       | {at: $now, text: .}] | events(100)) as $events
  | if $events == {} then . else .hidden = $events end
  | [$previous.containers[]?.name] as $last
  | .had = (.containers != [] or $last - $retired != [] or ($last == [] and $previous.had == true and (.lasting != [] or $retired == [])))
  | .missing = (if .unread then [] else
      ($params.containers | list) - $retired - [.containers[] | select(.state == "running") | .name] end)
rules:
  - when: .containers == [] and .had and (.unread | not)
    state: warn
    say: '"all containers are gone"'
  - when: >
      .containers != [] and .missing == [] and (.unread | not) and all(.containers[].state; IN("exited", "stopped"))
      and (.retired as $retired | $retired == null or any(.containers[]; .ran and $retired[.name] == null))
    state: warn
    say: '"no container is running"'
  - when: .missing != []
    state: crit
    say: '"not running: \(.missing | join(", "))"'
items: |
  def no_steps: {unfit: "restart stop start"};
  # The check `compose` gives the same id, so that a container has one row.
  .retired as $retired
  | [.containers[]
    | {name, id: "\($params.name // "")/\(.name)", up, restarts, cpu, memory, image, project,
       hidden: {engine, unfit: (if .state | IN("running", "restarting", "paused") then "start" else "restart stop" end)}} +
    if .name == "" then {name: "?", id: null, hidden: no_steps} + unknown("its line was cut off")
    elif $retired[.name] then ok("stopped by \($retired[.name])")
    elif .deaths >= 3 and (.state != "running" or .began != null or (.status | contains("About a minute"))) then
      crit("restart loop: exited at least 3 times in 10 minutes")
    elif .new_restarts >= 2 then crit("restart loop: restarted \(.new_restarts) times since the last run")
    elif .state == "restarting" then crit("restart loop")
    elif .state == "running" then
      if .killed_at then crit("a process was killed: out of memory")
      elif .status | contains("(unhealthy)") then crit("unhealthy")
      elif .young >= (if .was_stopped then 6 else 2 end) then crit("restart loop: newly started at every run")
      elif .status | contains("(healthy)") then ok("running, healthy")
      elif .status | contains("starting)") then ok("running, starting")
      else ok("running") end
    elif .in_swarm and (.state == "exited" or .state == "created") then ok("finished swarm task")
    elif .state == "exited" or .state == "stopped" then
      if .out_of_memory then crit("killed: out of memory")
      elif (.code == 0 and (.service or (.ran and .cut_short))) or (.code == 143 and .ran) then warn("has stopped: start it or remove it")
      elif .code == 0 then ok("exited (0)")
      elif .code == 143 then ok("stopped")
      else warn("exited with status \(.code)") end
    elif .state | one_of(["created", "configured", "initialized"]) then
      warn("created, but never started\(.error | after_colon)")
    elif .state == "paused" then warn("paused")
    else crit(.state) end]
  + [.lasting[] | select(.gone) | {name, hidden: no_steps} + warn("was running, and has been removed")]
  + [select((.had or .unread) | not) | {name: "no containers", hidden: no_steps} + suggestion("those of other users than root are not watched")]
ok: >
  if .containers == [] then "root has no containers"
  else "\(.containers | length | count_text("container"; "containers")), none unhealthy or restarting" end
valid_until: 'if any(.containers[]; .began or .killed_at) then $now else [.lasting[].gone | values + 86400] | min end'
columns:
  - {name: up, unit: time, help: how long it has been running; for Docker it may be an estimate}
  - {name: restarts, unit: count, help: how often it was restarted; Docker tells only for those in the param containers}
  - {name: cpu, unit: ratio, help: its use of CPU since the last run; 100% is one CPU}
  - {name: memory, unit: bytes, help: "its memory, without cached files that are not in use"}
  - {name: image, position: 50, help: "its image, without the registry and path"}
  - {name: project, position: 60, help: the compose project that it belongs to}
steps:
  - {container: "{item}", do: restart}
  - {container: "{item}", do: stop}
  - {container: "{item}", do: start}
metrics:
  - {name: containers, unit: count, value: 'select(.unread | not) | .containers | length'}
  - name: running
    unit: count
    value: 'select(.unread | not) | [.containers[] | select(.state == "running")] | length'
  - {name: restarts, unit: count, value: '.containers | by_name(.restarts)'}
  # Only for containers that last: each new name would begin another series.
  - name: memory
    unit: bytes
    value: >
      [.lasting[].name] as $names | [.containers[] | select(.name | one_of($names))]
      | by_name((.memory / 65536 | round) * 65536)
  - name: cpu
    unit: ratio
    value: '[.lasting[].name] as $names | [.containers[] | select(.name | one_of($names))] | by_name(.cpu)'
# An installed podman is not enough: root must have pulled an image or started a container.
detect: {paths: [/var/lib/containers/cache, /run/crun, /usr/bin/docker]}
