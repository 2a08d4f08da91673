title: Rights of containers
about: >
  Running containers of docker and podman that can take over their host, compared with refs/HOST/container-rights: they
  are privileged, have a dangerous capability, or have the docker or podman socket mounted, also with /run or /. Each is
  a suggestion if the reference has it, and a warning if it is new. A reason in the reference ends both:
  "portainer socket  # except: REASON".
system: Podman, Docker
list: 1
applies: {tags: [containers]}
every: 15m
# Only the fields that are needed: command lines and labels can hold secrets.
commands:
  docker:
    argv: [/usr/bin/docker, ps, -a, --no-trunc, --format, 'table {{.ID}}\t{{.Status}}\t{{.Names}}']
    sudo: true
    present: /usr/bin/docker
    read: lines
    cap: 2M
  podman:
    argv: [/usr/bin/podman, ps, -a, --format,
      '{"Id": {{json .ID}}, "Names": [{{json .Names}}], "Pid": {{.Pid}}, "State": {{json .ListContainer.State}} }']
    sudo: true
    present: /usr/bin/podman
    read: {type: json-lines, empty: true}
    cap: 2M
  processes:
    script: rights.sh
    read: {type: lines, empty: true}
facts: |
  # The numbers are those of capabilities(7). A container has none of these by default.
  def capabilities: (.[-6:] | explode | reduce .[] as $c (0; . * 16 + $c - (if $c > 57 then 87 else 48 end))) as $mask
    | {DAC_READ_SEARCH: 2, SYS_MODULE: 16, SYS_RAWIO: 17, SYS_PTRACE: 19, SYS_ADMIN: 21}
    | [to_entries[] | select(($mask / pow(2; .value) | floor) % 2 == 1) | .key];
  def rights: (.[2] | capabilities) as $capabilities
    | [if holds("sysfs") and ($capabilities | holds("SYS_ADMIN")) then "privileged" else $capabilities[] end,
       (select(holds("socket")) | "socket")];
  if any(.docker, .podman; .status == "ran") then . else error("found neither podman nor docker") end
  | [.processes.value | list[] | words] as $processes
  | [(.docker.value[1:][]? | {id: .[:12], name: (words | last), runs: (split("\"") | last | contains("  Up "))}),
     (.podman.value[]? | list[] | {id: .Id[:12], pid: "\(.Pid)", name: .Names[0], runs: (.State == "running")})
     | . as {$id, $pid} | [$processes[] | select(.[0] == $pid or .[1] == $id)] as $own
     | . + {seen: ($own != []), rights: ([$own[] | rights[]] | unique)}] as $all
  | {running: ([$all[] | select(.runs)] | length), unseen: [$all[] | select(.runs and (.seen | not)) | .name],
     rights: [$all[] | {name, right: .rights[]}],
     # A container keeps its lines while it is stopped.
     stopped: [.reference | list[] | select(.except | not) | .entry
       | select(words[0] | IN($all[] | select(.seen | not) | .name))]}
  # One that has just ended is missed only once.
  | .hidden = .unseen - (.unseen - ($previous.unseen // .unseen))
rules:
  - when: .hidden != []
    state: unknown
    say: '"cannot see the processes of \(.hidden | join(", ")): is /proc mounted with hidepid?"'
items: |
  [.rights[] | {name: "\(.name) \(.right)", line: "\(.name) \(.right)"} + warn(
    if .right == "privileged" then "it can take over the host: give it only the devices and capabilities that it needs"
    elif .right == "socket" then "it can start any container as root: take the docker or podman socket away"
    else "this capability can lead out of the container" end)]
ok: >
  "\(.running | count_text("running container"; "running containers")), "
  + if .rights == [] then "none" else "\([.rights[].name] | unique | length)" end + " with rights over the host"
metrics:
  - {name: rights, unit: count, value: .rights | length}
baseline:
  type: lines
  from: '[.rights[] | "\(.name) \(.right)"] + .stopped'
  # A right is added only by a change that shows it.
  follows: {"file * *.y*ml": "*", "compose * *": "-*", "container * *": "-{name} *"}
detect: {paths: [/var/lib/containers/cache, /run/crun, /usr/bin/docker]}
