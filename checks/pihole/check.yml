title: Pi-hole
about: >
  Checks that Pi-hole (version 5.10 or later) is running and blocking, how old its block lists are, what it reports to its
  operator, and whether your other Pi-holes know the same local names.
system: Pi-hole
source: "pi-hole 6.2.2: pihole, advanced/Scripts/api.sh; FTL 6.4.1: src/api/stats.c, src/database"
list: 1
applies: {tags: [pihole]}
every: 5m
params:
  pihole_gravity_days: {type: number, unit: days, default: 14, help: how old the block lists may be}
  pihole_peers: {type: list, help: addresses of the other Pi-holes}
commands:
  # The command sources /etc/pihole/versions, which the account pihole can change.
  status:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, pihole, /usr/local/bin/pihole, status]
    sudo: true
    read: lines
  # Version 5 has neither this API nor api.sh.
  summary:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, pihole, /usr/local/lib/opsdeck/opsdeck-query, pihole-summary]
    sudo: true
    present: /opt/pihole/api.sh
    optional: true
    read: {type: json, noise: true}
  messages:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, pihole, /usr/local/lib/opsdeck/opsdeck-query, pihole-messages]
    sudo: true
    present: /opt/pihole/api.sh
    optional: true
    read: {type: json, noise: true}
  gravity:
    argv: [/usr/bin/stat, -c, "%Y", /etc/pihole/gravity.db]
    optional: true
    read: lines
  peers:
    each: pihole_peers
    script: peer.sh
    argv: ["{each}"]
    optional: true
    timeout: 60s
    read: {type: lines, empty: true}
facts: |
  (.status.value // [] | join("\n")) as $status | (.summary.value // {}) as $summary
  | def says($text): $status | contains($text);
  {asked: (.status.status == "ran"),
   running: (if says("NOT running") or says("NOT listening") then false
             elif says("is listening") then true else null end),
   blocking: (if says("blocking is enabled") then true elif says("blocking is disabled") then false else null end),
   deaf: [.status.value[]? | select(contains("✗") and contains("(IPv4)")) | words[1]],
   refused: ([.summary, .messages | .value.error.message? | select(. != null)] | first),
   api_failed: any(.summary, .messages; .status != "absent" and .status != "ran"),
   queries: $summary.queries.total, blocked: $summary.queries.percent_blocked,
   domains: $summary.gravity.domains_being_blocked,
   updated: (($summary.gravity.last_update | select(. > 0)) // (.gravity.value[0]? | num)),
   # A message stays until FTL restarts. An event that happens again gets a new timestamp.
   messages: [.messages.value.messages[]? | {text: .plain, ends:
       (if .timestamp and (.type | one_of(["CONNECTION_ERROR", "DNSMASQ_WARN", "LOAD", "NTP", "RATE_LIMIT"]))
        then .timestamp + 86400 else null end)} | select(.ends == null or .ends > $now)],
   peers: [.peers.each[]? | {name, error: (if .status == "ran" then null else .stderr end),
     silent: (.value == ["silent"]), names: [.value[]? | select(contains("\t")) | split("\t")]}]}
rules:
  - when: .refused != null
    state: unknown
    say: '"its API refuses: \(.refused)"'
  - when: .running and .api_failed
    state: unknown
    say: '"cannot ask its API: see /var/log/pihole/webserver.log"'
  - when: .running == false
    state: crit
    say: '"the DNS service is not running"'
  - when: .asked and .running == null
    state: unknown
    say: '"pihole status does not say whether the DNS service is running"'
  - when: .running and .deaf != []
    state: crit
    say: '"does not listen on \(.deaf | join(" and "))"'
  - when: .running and .blocking == false
    state: warn
    say: '"blocking is disabled"'
  - when: .running and .blocking == null
    state: unknown
    say: '"pihole status does not say whether blocking is enabled"'
  - when: .domains != null and .domains < 0
    state: warn
    say: '"cannot read its block lists from gravity.db: run pihole -g"'
  - when: .domains == 0
    state: warn
    say: '"its block lists are empty: run pihole -g"'
  - when: $now - (.updated // $now) > $params.pihole_gravity_days * 86400
    state: warn
    say: >
      "its block lists date from \(.updated | todate[:10]): does pihole -g run every week?"
  - when: .messages != []
    state: warn
    say: >
      "Pi-hole reports: \(.messages[0].text)" +
      if .messages[1] == null then "" else " (and \(.messages | length - 1) more)" end
items: |
  [.peers[] | [.names[] | select(.[1] != .[2]) | .[0]] as $different | {name} +
    if .error != null then unknown("could not be asked: \(.error)")
    elif .silent then crit("does not answer")
    elif $different != [] then warn("answers differently for \($different[:5] | join(", "))")
    else ok("agrees on \(.names | length | count_text("local name"; "local names"))") end]
ok: '"running and blocking" + if .domains == null then "" else " (lists from \(.updated | todate[:10]))" end'
metrics:
  - {name: queries, unit: count, value: .queries}
  - {name: blocked, unit: ratio, value: .blocked / 100}
  - {name: domains, unit: count, value: 'if .domains < 0 then null else .domains end'}
  - {name: gravity, unit: seconds, value: $now - .updated}
valid_until: '[.updated + $params.pihole_gravity_days * 86400 + 1, .messages[].ends] | next_time($now; 86400)'
detect: {paths: [/usr/local/bin/pihole]}
