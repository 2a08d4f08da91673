title: Security Onion
about: >
  Whether all containers of a Security Onion node are running, as so-status reports them.
system: Security Onion
source: "securityonion 2.4.110: salt/common/tools/sbin/so-status"
list: 4
applies: {tags: [security-onion]}
every: 5m
commands:
  status:
    argv: [/usr/sbin/so-status]
    sudo: true
    exits: [0, 1, 2, 99]
    timeout: 60s
    read: {type: lines, empty: true}
facts: |
  # 2.4 prints a table: "so-zeek | running | Up 3 hours". 2.3 prints "so-zeek ------ [ OK ]".
  def container: words
    | if .[-1] == "]" then {name: .[0], status: .[-2]}
      elif (.[1] | IN("|", "│")) and .[0] != "Container" then
        {name: .[0], status: (if .[-1] == "(unhealthy)" then "unhealthy" else .[2] end)}
      else empty end
    | .status |= ascii_downcase;
  {exit: .status.exit, containers: (.status.value | map(container)),
   docker_down: (.status.stderr | contains("Container system error"))}
rules:
  - when: .docker_down
    state: crit
    say: '"Docker does not answer"'
  - when: .containers == [] and .exit != 99 and .exit != 2 and (.docker_down | not)
    state: unknown
    say: '"so-status lists no containers"'
  - when: .exit == 99
    state: warn
    say: '"the setup of Security Onion is still running"'
  - when: .containers == [] and .exit == 2
    state: warn
    say: '"Security Onion is still starting"'
items: |
  {ok: "ok", running: "ok", disabled: "ok",
   pending: "warn", starting: "warn", wait_start: "warn", created: "warn", restarting: "warn", paused: "warn", unhealthy: "warn",
   error: "crit", missing: "crit", exited: "crit", dead: "crit", removing: "crit"} as $states
  | [.containers[] | {name, state: ($states[.status] // "unknown"), text: .status}]
ok: '"\(.containers | map(select(.status != "disabled")) | length | count_text("container"; "containers")) running"'
metrics:
  - {name: containers, unit: count, value: .containers | length}
  - name: running
    unit: count
    value: '.containers | map(select(.status == "ok" or .status == "running")) | length'
detect: {paths: [/usr/sbin/so-status]}
