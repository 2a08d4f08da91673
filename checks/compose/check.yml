title: Compose projects
system: Docker Compose
list: 1
about: >
  Finds projects of docker compose with containers that keep restarting, are dead or paused, projects that are down, and those
  that run although they were moved or recovered elsewhere.
  A single container that has exited may have finished its work; the check `containers` judges it.
applies: {tags: [compose]}
every: 5m
verify: {within: 60s, stays: 30s}
view: containers
fail_after: 2
params:
  compose_projects: {type: list, help: projects that must run; their containers are checked one by one}
# Compose reads .env in the working directory, which the caller chooses, and quotes a line that it cannot parse.
commands:
  projects:
    argv: [/usr/bin/docker, compose, --env-file, /dev/null, ls, -a, --format, json]
    sudo: true
    read: json
    timeout: 20s
  containers:
    argv: [/usr/bin/docker, compose, --env-file, /dev/null, -p, "{each}", ps, -a, --format, json]
    each: compose_projects
    sudo: true
    read: {type: json-lines, empty: true}
    timeout: 20s
  # A project that was added after the enrolment has its rows too. The check `containers` judges them.
  members:
    argv: [/usr/bin/docker, ps, -a, --filter, label=com.docker.compose.oneoff=False, --format,
      '{"Name": {{json .Names}}, "State": {{json .State}}, "Image": {{json .Image}},
      "Project": {{json (.Label "com.docker.compose.project")}}, "Service": {{json (.Label "com.docker.compose.service")}},
      "Env": {{json (.Label "com.docker.compose.project.environment_file")}} }']
    sudo: true
    optional: true
    read: {type: json-lines, empty: true}
    cap: 1M
logs: container-log {hidden.containers}
facts: |
  # "exited(1), running(2)"
  def counts: split(", ") | map(split("(") | {key: .[0], value: (.[1] | rtrimstr(")") | num)}) | from_entries;
  def short_image: (. // "" | split("@")[0] // "" | split("/") | last)
    | if . != null and startswith("sha256:") then .[7:19] else . end;
  # Of several env files, the last one wins.
  ([.members.value[]? | select(.Env // "" | startswith("/")) | {name: .Project, file: (.Env | split(",") | last)}] | by_name(.file)) as $env
  | {projects: [.projects.value[]? | {name: .Name, status: .Status, counts: (.Status | counts), files: .ConfigFiles, env_file: $env[.Name // ""],
     directory: (.ConfigFiles // "" | split(",")[0] // "" | split("/")[:-1] | join("/"))}],
   # Before version 2.21 docker compose prints one list; since then, one object a line.
   containers: [(.containers.each[]?.value[]? | list[]), (.members.value[]? | select(.Project | one_of($params.compose_projects) | not))
     | {name: .Name, state: .State, health: .Health, code: .ExitCode, image: (.Image | short_image),
        project: .Project, service: .Service}],
   read: (.projects.status == "ran")}
  | remember_retired($params.opsdeck_retired; [.containers[] | select(.state | IN("running", "restarting", "paused")).name]; $previous; $now)
  | [.projects[] | select(.counts.running > 0) | .name] as $running | .retired as $retired
  # The projects of which a change has stopped or removed all that ran.
  | ([$previous.containers[]?, .containers[] | select($retired[.name // ""]).project]
     - [$previous.containers[]? | select(.state == "running" and $retired[.name // ""] == null).project] - ($previous.lost // [])) as $ended
  # A change has moved or recovered these elsewhere.
  | [$params.opsdeck_moved[]? | select(.from == $params.opsdeck_host)] as $moved
  | .resting = ([$previous.resting[]?, ($moved[].name | values)] + $ended - $running | unique)
  | .lost = ([$previous.lost[]?, ($previous.containers[]? | select(.state == "running").project)] - $running - .resting | unique
     | if . == [] then null else . end)
  | (.projects | map(select(.counts | .running > 0 or .restarting > 0))) as $up
  | .twice = ([$moved[] | . as $move
     | $up[] | select(.directory == $move.directory) | {name} + ($move | {to, id})] | if . == [] then null else . end)
  | .missing = (if .read then ($params.compose_projects | list) - $running - .resting else [] end)
rules:
  - when: .read and .projects == [] and .lost != null
    state: warn
    say: '"all projects are gone: \(.lost | join(", "))"'
  - when: .missing != []
    state: crit
    say: '"not running: \(.missing | join(", "))"'
items: |
  def status: .counts | to_entries | map("\(.value) \(.key)") | join(", ");
  . as {$containers, $retired, $resting, $missing} | (.twice // [] | by_name(.)) as $twice | (.projects | by_name(.directory)) as $directories
  | [(.projects[] | .name as $name | {name: (if .name | IN($containers[].name) then "\(.name) (project)" else .name end),
       image: "(whole project)", project: .name,
       hidden: {whole: .directory, files, env_file, containers: ([$containers[] | select(.project == $name).name] | join(" "))}} +
     if $name | one_of($missing) then crit(status) + {in_summary: true}
     elif $twice[$name] then crit("runs here and on \($twice[$name].to), where \($twice[$name].id) has started it: retire one of them")
     elif .counts.restarting > 0 or .counts.dead > 0 then crit(status)
     elif .counts.paused > 0 or (.counts.running == null and ($name | one_of($resting) | not)) then warn(status)
     else ok(status) end),
   (($missing - [.projects[].name])[] | {name: ., image: "(whole project)", project: ., in_summary: true} + crit("has no containers")),
   # The check `containers` gives the same id, so that a container has one row.
   (.containers[] | {name, id: "\($params.name // "")/\(.name)", image, project,
       hidden: {containers: .name, service, directory: $directories[.project // ""]}} +
     if $retired[.name // ""] then ok("stopped by \($retired[.name])")
     elif .project | one_of($params.compose_projects) | not then ok(.state)
     elif .state == "exited" then if .code == 0 then ok("exited (0)") else warn("exited (\(.code))") end
     elif .state == "restarting" or .state == "dead" then crit(.state)
     elif .state != "running" then warn(.state)
     elif .health == "unhealthy" then crit("running, unhealthy")
     else ok([.state, .health] | join_nonempty(", ")) end)]
ok: '"\(.projects | length | count_text("project"; "projects")) running"'
columns:
  - {name: image, position: 50, help: "its image, without the registry and path"}
  - {name: project, position: 60, help: the compose project that it belongs to}
steps:
  - {compose: "{hidden.whole}", do: up}
  - {compose: "{hidden.directory}", do: up, services: "{hidden.service}"}
metrics:
  - {name: projects, unit: count, value: .projects | length}
  - {name: running, unit: count, value: '[.projects[].counts.running // 0] | add'}
detect:
  paths: [/usr/libexec/docker/cli-plugins/docker-compose, /usr/lib/docker/cli-plugins/docker-compose]
  script: detect.sh
