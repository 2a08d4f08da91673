title: Icinga
about: >
  Hosts that are down and services with problems, as Icinga 2 sees them. Acknowledged problems, problems in a downtime
  and soft states are listed but do not count.
system: Icinga
list: 5
applies: {tags: [icinga]}
every: 60s
params:
  icinga_url: {type: text, default: "https://127.0.0.1:5665", help: the address of Icinga}
  icinga_curl_config: {type: text, default: /dev/null,
    help: "a curl config file on the host with the CA and an API user who may only query status, hosts and services"}
commands:
  status:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{icinga_curl_config}",
           -w, "\\n%{json}", "{icinga_url}/v1/status/CIB"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
  application:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{icinga_curl_config}",
           -w, "\\n%{json}", "{icinga_url}/v1/status/IcingaApplication"]
    exits: any
    read: http
    cap: 1M
    timeout: 15s
  hosts:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{icinga_curl_config}",
           -w, "\\n%{json}", "{icinga_url}/v1/objects/hosts\
            ?attrs=name&attrs=state&attrs=state_type&attrs=acknowledgement&attrs=downtime_depth\
            &attrs=last_check_result&filter=host.state%21%3D0"]
    exits: any
    read: http
    cap: 4M
    timeout: 15s
  services:
    argv: [/usr/bin/curl, -sS, --max-time, "10", -K, "{icinga_curl_config}",
           -w, "\\n%{json}", "{icinga_url}/v1/objects/services\
            ?attrs=host_name&attrs=name&attrs=state&attrs=state_type&attrs=acknowledgement&attrs=downtime_depth\
            &attrs=last_check_result&filter=service.state%21%3D0"]
    exits: any
    read: http
    cap: 8M
    timeout: 15s
facts: |
  def problem: http_problem("icinga"; .results | type == "array");
  def handled: if .acknowledgement != 0 then "acknowledged" elif .downtime_depth != 0 then "in downtime"
    elif .state_type == 0 then "soft state" else null end;
  def object($states): .attrs | {level: $states[.state], handled: handled,
    text: (.last_check_result.output // "" | split("\n") | first)};
  (.hosts | body_object.results) as $hosts
  | (.services | body_object.results) as $services
  | {trouble: ((.status | problem) // (.application | problem) // (.hosts | problem) // (.services | problem)),
     counts: (.status | body_object.results[0].status),
     app: (.application | body_object.results[0].status.icingaapplication.app),
     problems: [($hosts // [] | .[] | {name} + object(["ok", "down"])),
       ($services // [] | .[] | {name: (.name | split("!") | join(" "))}
         + object(["ok", "warning", "critical", "unknown"]))]}
rules:
  - when: .trouble.state == "crit"
    state: crit
    say: .trouble.text
  - when: .trouble.state == "unknown"
    state: unknown
    say: .trouble.text
  - when: .app.enable_host_checks == false or .app.enable_service_checks == false
    state: warn
    say: '"active checks are switched off: the states shown are out of date"'
  - when: .app.enable_notifications == false
    state: warn
    say: '"notifications are switched off"'
  - when: .counts | . != null and .num_hosts_up + .num_hosts_down + .num_hosts_pending == 0
    state: unknown
    say: '"Icinga monitors no hosts, or this API user may not see them"'
items: |
  {down: "crit", critical: "crit", warning: "warn", unknown: "unknown"} as $states
  | [.problems[] | {name, state: (if .handled then "ok" else $states[.level] end),
      text: ([([.level, .handled] | join_nonempty(", ")), .text] | join_nonempty(": "))}] | worst_items(200)
ok: '"no open problems (\(.counts.num_hosts_up | count_text("host"; "hosts")))"'
metrics:
  - {name: hosts_down, unit: count, value: .counts.num_hosts_down}
  - {name: services_problem, unit: count, value: .counts.num_services_problem}
  - {name: services_ok, unit: count, value: .counts.num_services_ok}
detect: {paths: [/usr/sbin/icinga2], units: [icinga2.service]}
