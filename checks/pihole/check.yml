title: Pi-hole
about: >
  Checks that Pi-hole (version 5.10 or later) answers the network, resolves new names and blocks listed ones, how old its block
  lists are, what it reports to its operator, and whether your other Pi-holes give the same answers for its local names.
system: Pi-hole
source: "pi-hole 6.2.2: pihole, advanced/Scripts/api.sh; FTL 6.4.1: src/api/stats.c, src/database"
list: 1
roles: [resolver]
applies: {tags: [pihole]}
every: 5m
params:
  pihole_gravity_days: {type: number, unit: days, default: 14, help: how old the block lists may be}
  pihole_peers: {type: list, default: [], help: "addresses of the Pi-holes to compare with, instead of all in the fleet"}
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
  dns:
    argv: [/usr/local/lib/opsdeck/opsdeck-as, pihole, /usr/local/lib/opsdeck/opsdeck-query, pihole-dns]
    sudo: true
    timeout: 20s
    read: lines
  network:
    from: bastion
    script: network.pl
    argv: ["{address|-}", "{pihole_peers}"]
    input: [peers, dns]
    timeout: 30s
    read: {type: lines, empty: true}
facts: |
  # The words after $key, for each line of a command that begins with it.
  def reported($key): .value[]? | words | select(.[0] == $key) | .[1:];
  def first_word($key): [reported($key)][0][0];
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
   silent: (.dns | first_word("local") == "silent"), upstream: (.dns | first_word("upstream")),
   lists: (.dns | first_word("lists") | num), unblocked: (.dns | first_word("unblocked")),
   network: (.network | first_word("network")), omitted: (.network | first_word("omitted")),
   peers: [.network | reported("peer") | {name: .[0], result: .[1], count: (.[2] | num), names: .[3:]}]}
rules:
  - when: .refused != null
    state: unknown
    say: '"its API refuses: \(.refused)"'
  - when: .running and .silent
    state: crit
    say: '"is running, but answers no DNS queries: restart pihole-FTL"'
  - when: .upstream | IN(null, "NOERROR", "NXDOMAIN") | not
    state: crit
    say: >
      "cannot resolve new names (\(if .upstream == "silent" then "no answer" else .upstream end)): check its upstream servers"
  - when: .running and .api_failed and (.silent | not)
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
  - when: .blocking and .domains != 0 and (.lists == 0 or .unblocked != null)
    state: warn
    say: >
      "does not block \(.unblocked // "any listed name"): enable its block lists and the group Default"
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
  # By default, Pi-hole answers only its own subnet. If it has answered a bastion in another subnet
  # before, the check services raises the alarm.
  def network:
    if . == "silent" then crit("does not answer the bastion: check dns.listeningMode and the firewall")
    elif . == "answers" then ok("answers the bastion")
    else suggestion("not tested or compared with other Pi-holes, since the bastion cannot ask it") end;
  # A host of the fleet reports its own outage.
  def peer:
    if .result == "agrees" then ok("agrees on \(.count | count_text("local name"; "local names"))")
    elif .result == "differs" then
      warn("answers differently for \(.names | join(", "))\(.count - (.names | length) | if . > 0 then " and \(.) more" else "" end)")
    elif .name | one_of($params.pihole_peers) then crit("does not answer")
    else ok("not compared, since it does not answer the bastion") end;
  [(.network | values | {name: "network"} + network), (.peers[] | {name} + peer),
   (.omitted | values | {name: "local names"} + suggestion("there are too many, so \(.) are not compared"))]
ok: '"running and blocking" + if .domains == null then "" else " (lists from \(.updated | todate[:10]))" end'
metrics:
  - {name: queries, unit: count, value: .queries}
  - {name: blocked, unit: ratio, value: .blocked / 100}
  - {name: domains, unit: count, value: 'if .domains < 0 then null else .domains end'}
  - {name: gravity, unit: seconds, value: $now - .updated}
valid_until: '[.updated + $params.pihole_gravity_days * 86400 + 1, .messages[].ends] | next_time($now; 86400)'
detect: {paths: [/usr/local/bin/pihole], units: [pihole-FTL.service]}
