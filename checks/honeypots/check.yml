title: Honeypot hits
about: >
  Who connected to a honeypot (Cowrie or OpenCanary), tried to log in or gave commands. On an internal network, every
  hit is critical.
system: Cowrie, OpenCanary
list: 4
applies: {tags: [honeypot]}
every: 5m
detect:
  paths: [/home/cowrie/cowrie, /opt/cowrie, /usr/local/bin/opencanaryd, /usr/bin/opencanaryd,
    /etc/opencanaryd/opencanary.conf]
params:
  cowrie_log: {type: text, default: /home/cowrie/cowrie/var/log/cowrie/cowrie.json, help: Cowrie's JSON log}
  opencanary_log: {type: text, default: /var/tmp/opencanary.log, help: OpenCanary's log}
  honeypot_minutes: {type: number, unit: minutes, default: 1440, help: how long a hit counts}
  honeypot_public: {type: bool, default: false, help: "true for a honeypot on the internet, whose hits are only listed"}
  honeypot_ignore: {type: list, help: "addresses to ignore, such as your own scanners"}
  honeypot_quiet: {type: bool, default: false, help: true if an empty log is normal}
  cowrie_user: {type: text, default: cowrie, help: the account that reads the log}
  cowrie_group: {type: text, default: cowrie, help: the group with which the log is read}
  opencanary_user: {type: text, default: nobody, help: the account that reads the log}
  opencanary_group: {type: text, default: "65534", help: the group with which the log is read}
commands:
  cowrie:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{cowrie_user}:{cowrie_group}",
      /usr/bin/tail, -n, "2000", "{cowrie_log}"]
    sudo: true
    optional: true
    read: {type: json-lines, noise: true, empty: true}
    cap: 4M
  opencanary:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, "{opencanary_user}:{opencanary_group}",
      /usr/bin/tail, -n, "2000", "{opencanary_log}"]
    sudo: true
    optional: true
    read: {type: json-lines, noise: true, empty: true}
    cap: 4M
facts: |
  # The service is the log type divided by 1000 (opencanary/logger.py).
  def service: ["", "", "FTP", "HTTP", "SSH", "SMB", "Telnet", "HTTP proxy", "MySQL", "MSSQL", "TFTP", "NTP", "VNC",
    "SNMP", "RDP", "SIP", "Git", "Redis", "TCP"][. / 1000 | floor] // "service \(.)";
  def cowrie: {at: (.timestamp | epoch), from: .src_ip, on: (.protocol // "ssh" | ascii_upcase),
    depth: ({"cowrie.login.failed": 1, "cowrie.login.success": 2, "cowrie.command.input": 3}[.eventid] // 0)};
  def opencanary: {at: (.utc_time | split(" ") | join("T") + "Z" | epoch), from: .src_host,
    on: (.logtype | if . > 5000 and . < 6000 then "port scan" else service end),
    depth: (if .logdata.USERNAME? // null then 1 else 0 end)};
  $params.honeypot_minutes as $minutes
  | [(.cowrie.value // [] | .[] | select(.eventid) | cowrie),
     (.opencanary.value // [] | .[] | select(.logtype) | opencanary)] as $events
  | {minutes: $minutes, public: $params.honeypot_public,
     denied: [{cowrie, opencanary} | to_entries[]
       | select(.value.stderr // "" | contains("Permission denied")) | .key],
     mute: ($events == [] and $params.honeypot_quiet != true),
     hits: [$events[] | select((.from // "") != "" and (.from | one_of($params.honeypot_ignore) | not))
       | select($now - .at <= $minutes * 60)]}
rules:
  - when: .denied != []
    state: unknown
    say: '.denied | map("\(.)_user may not read \(.)_log: is it a link?") | join("; ")'
  - when: .mute
    state: unknown
    say: '"the log is empty: check that the honeypot is running, or set the param honeypot_quiet"'
items: |
  (if .public then "ok" else "crit" end) as $state
  | .hits | group_by(.from) | sort_by(-length) | (.[:50] | sort_by(.[0].from)) + .[50:]
  | map({name: .[0].from, state: $state, text: ("\(map(.on) | unique | join(", ")): "
     + ["connected", "tried to log in", "logged in", "logged in and gave commands"][map(.depth) | max])})
  | first_items(50)
ok: >
  if .public then "the honeypot is working"
  else "no hits within \(.minutes / 60 | floor) hours" end
metrics:
  - {name: sources, unit: count, value: '.hits | map(.from) | unique | length'}
  - {name: logins, unit: count, value: '[.hits[] | select(.depth == 1 or .depth == 2)] | length'}
valid_until: '[.hits[].at + .minutes * 60 + 1] | next_time($now; 86400)'
