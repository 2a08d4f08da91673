title: Nagios
about: >
  Hosts that are down and services with problems, read from Nagios' status file, and whether Nagios still updates that
  file. Acknowledged problems, problems in a downtime and soft states are listed but do not count.
system: Nagios
list: 5
applies: {tags: [nagios]}
every: 60s
params:
  nagios_status: {type: text, default: /var/lib/nagios4/status.dat,
    help: the status file; Nagios from source uses /usr/local/nagios/var/status.dat}
  nagios_user: {type: text, default: nagios, help: the account that reads the status file}
  nagios_group: {type: text, default: nagios, help: the group with which the status file is read}
commands:
  status:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{nagios_user}:{nagios_group}",
      /usr/bin/cat, "{nagios_status}"]
    sudo: true
    read: {type: fields, separator: "=", blocks: true}
    cap: 8M
    timeout: 20s
facts: |
  def object($states): {level: $states[.current_state | num], text: .plugin_output,
    handled: (if .problem_has_been_acknowledged == "1" then "acknowledged"
      elif (.scheduled_downtime_depth | num) > 0 then "in downtime"
      elif .state_type == "0" then "soft state" else null end)};
  .status.value | {
    created: (map(.created | values | num) | first),
    program: (map(select(.nagios_pid)) | first),
    hosts: [.[] | select(.current_state and .service_description == null)
      | {name: .host_name} + object(["up", "down", "unreachable"])],
    services: [.[] | select(.service_description and .current_state)
      | {name: "\(.host_name) \(.service_description)"} + object(["ok", "warning", "critical", "unknown"])]}
rules:
  - when: .hosts == []
    state: unknown
    say: '"the status file lists no hosts"'
  - when: .created != null and $now - .created > 300
    state: crit
    say: '"the status file is more than 5 minutes old: Nagios is not running"'
  - when: .program.active_service_checks_enabled == "0"
    state: warn
    say: '"active checks are switched off: the states shown are out of date"'
  - when: .program.enable_notifications == "0"
    state: warn
    say: '"notifications are switched off"'
items: |
  {down: "crit", unreachable: "crit", critical: "crit", warning: "warn", unknown: "unknown"} as $states
  | [(.hosts, .services)[] | select($states[.level]) | {name, state: (if .handled then "ok" else $states[.level] end),
      text: ([([.level, .handled] | join_nonempty(", ")), .text] | join_nonempty(": "))}]
  | worst_items(200)
ok: >
  "no open problems (\(.hosts | length | count_text("host"; "hosts")),
  \(.services | length | count_text("service"; "services")))"
metrics:
  - {name: hosts_down, unit: count, value: '.hosts | map(select(.level != "up")) | length'}
  - {name: services_problem, unit: count, value: '.services | map(select(.level != "ok")) | length'}
  - {name: services_ok, unit: count, value: '.services | map(select(.level == "ok")) | length'}
valid_until: '[.created + 301] | next_time($now; 300)'
detect: {paths: [/usr/sbin/nagios4, /usr/local/nagios/bin/nagios], units: [nagios4.service, nagios.service]}
