title: Docker Swarm
system: Docker Swarm
list: 1
about: >
  Checks the nodes, managers and services of a docker swarm. It must run on a manager; a worker cannot list them.
applies: {tags: [swarm]}
every: 60s
verify: {within: 60s, stays: 30s}
view: containers
fail_after: 2
params:
  swarm_services: {type: list, help: services that must exist}
  swarm_drained: {type: list, help: nodes that may be drained or paused}
commands:
  nodes:
    argv: [/usr/bin/docker, node, ls]
    sudo: true
    read: {type: table, separator: columns}
    timeout: 15s
  services:
    argv: [/usr/bin/docker, service, ls]
    sudo: true
    read: {type: table, separator: columns}
    timeout: 15s
  tasks:
    argv: [/usr/bin/docker, node, ps, --no-trunc]
    sudo: true
    optional: true
    read: {type: table, separator: columns}
    timeout: 15s
  service:
    argv: [/usr/bin/docker, service, ps, --no-trunc, "{each}"]
    each: swarm_services
    sudo: true
    optional: true
    read: {type: table, separator: columns}
    timeout: 15s
facts: |
  def short_image: (. // "" | split("@")[0] // "" | split("/") | last)
    | if . != null and startswith("sha256:") then .[7:19] else . end;
  (.services.status == "ran") as $read
  | ([.tasks.value[]?, .service.each[]?.value[]? | select(.ERROR != "")]) as $failed
  | {nodes: [.nodes.value[]?
       | {name: .HOSTNAME, status: .STATUS, availability: .AVAILABILITY, manager: .["MANAGER STATUS"]}],
     # REPLICAS is "2/2", or "0/1 (1/1 completed)" of a job.
     services: [.services.value[]? | .NAME as $name | (.REPLICAS | split(" (") | map(words[0] | split("/"))) as $counts
       | {name: $name, replicas: .REPLICAS, running: ($counts[0][0] | num), wanted: ($counts[0][1] | num),
          image: (.IMAGE | short_image),
          completed: ((.REPLICAS | contains("completed")) and $counts[1][0] == $counts[1][1]),
          error: ([$failed[] | select(.NAME | ltrimstr("\\_ ") | startswith($name + ".")) | .ERROR] | first
            | if . == null then "" else ltrimstr("\"") | rtrimstr("\"") end)}]}
  | .managers = [.nodes[] | select(.manager != "")]
  | .lost = [.nodes[] | select(.manager == "Unreachable") | .name]
  | .missing = (if $read then ($params.swarm_services | list) - [.services[].name] else [] end)
rules:
  - when: .managers != [] and all(.managers[]; .manager != "Leader")
    state: crit
    say: '"the swarm has no leader: it cannot start or move tasks"'
  - when: .lost != []
    state: crit
    say: >
      "manager unreachable: \(.lost | join(", "))" +
      if ((.managers | length) - (.lost | length) - 1) * 2 <= (.managers | length)
      then "; if one more manager fails, the swarm stops" else "" end
  - when: .missing != []
    state: crit
    say: '"missing services: \(.missing | join(", "))"'
items: |
  [(.nodes[] | ([.status, if .availability == "Active" then null else .availability end, .manager]
      | join_nonempty(", ")) as $text
    | {name: "node \(.name)"} +
      if .status != "Ready" then crit($text)
      elif .availability != "Active" and (.name | one_of($params.swarm_drained) | not) then warn($text)
      else ok($text) end),
   (.services[] | {name, image} +
     if .completed or .running >= .wanted then ok(.replicas)
     elif .running == 0 then crit("\(.replicas)\(.error | after_colon)")
     else warn("\(.replicas)\(.error | after_colon)") end)]
ok: >
  "\(.nodes | length | count_text("node"; "nodes")) ready, \(.services | length | count_text("service"; "services"))
  running, can lose \(((.managers | length) - 1) / 2 | floor
    | if . == 0 then "no manager" else count_text("manager"; "managers") end)"
columns:
  - {name: image, position: 50, help: "its image, without the registry and path"}
metrics:
  - {name: nodes_ready, unit: count, value: '[.nodes[] | select(.status == "Ready")] | length'}
  - name: services_short
    unit: count
    value: '[.services[] | select(.running < .wanted and (.completed | not))] | length'
detect: {paths: [/var/lib/docker/swarm/docker-state.json]}
