title: DNS zones
about: >
  Asks the name servers of a zone directly: each must be authoritative, all must have the same SOA serial, and the
  records that matter must be right.
system: Authoritative DNS
list: 1
applies: {tags: [dns-zones]}
every: 5m
params:
  zones:
    type: list
    required: true
    unless: [zone_records]
    help: the zones to watch
    keys:
      port: {type: integer, default: 53, help: the server's port}
      servers: {type: text, default: "", help: "servers that the NS records do not list, separated by blanks"}
  zone_records:
    type: list
    help: records that must have certain values
    keys:
      server: {type: text, required: true, help: the server to ask}
      query: {type: text, required: true, help: the name to look up}
      type: {type: text, default: A, help: the record type}
      port: {type: integer, default: 53, help: the server's port}
      expect: {type: list, help: the records that the answer must have}
commands:
  soa:
    each: zones
    script: soa.sh
    argv: ["{each}", "{each.servers}", "{each.port}"]
    exits: [0, 3]
    timeout: 60s
    read: {type: dig, empty: true}
  records:
    each: zone_records
    argv: [/usr/bin/dig, "@{each.server}", -p, "{each.port}", -q, "{each.query}", -t, "{each.type}",
      +norecurse, +time=2, +tries=2]
    exits: [0, 9]
    timeout: 15s
    optional: true
    read: {type: dig, empty: true}
facts: |
  def plain: ascii_downcase | rtrimstr(".");
  def problem: if .error then "no answer (\(.error))" elif .status != "NOERROR" then "answers \(.status)"
    elif .flags | holds("aa") | not then "not authoritative" else null end;
  # The data of an SOA record: PRIMARY CONTACT SERIAL REFRESH RETRY EXPIRE MINIMUM
  def name_server: ([.records[] | select(.type == "SOA").data] | first) as $soa
    | {server: (.asked // .server), serial: ($soa // "" | words | .[2] | num),
       problem: (problem // if $soa then null else "the answer has no SOA record" end)};
  {zones: [.soa.each[]? | select(.status == "ran") | {name, servers: (.value | map(name_server))}
     | .serials = (.servers | map(.serial | values) | unique)],
   records: [.records.each[]? | .item.type as $type | {name, query: .item.query, type: $type,
     unread: (if .status == "ran" then null else .stderr end), problem: (.value[0] | problem),
     expect: (.item.expect | list | map(plain) | sort), data: [.value[0].records[]? | select(.type == $type).data]}]}
rules:
  - when: any(.zones[]; .servers == [])
    state: unknown
    say: >
      [.zones[] | select(.servers == [])
       | "found no name servers of \(.name): its NS records cannot be resolved"] | join("; ")
  - when: any(.zones[]; (.serials | length) > 1)
    state: warn
    say: >
      [.zones[] | select((.serials | length) > 1) | [.servers[] | select(.serial) | "\(.server) \(.serial)"] as $serials
       | "\(.name) has different serials: \($serials | join(", "))"] | join("; ")
items: |
  [.zones[] | .name as $zone | .servers[] | {name: "\($zone) \(.server)"}
   + if .problem then crit(.problem) else ok("authoritative, serial \(.serial)") end]
  + [.records[] | "\(.query) \(.type)" as $question | (.data | sort | join(" ")) as $data
   | {name} + if .unread then unknown(.unread) elif .problem then crit(.problem)
     elif .data == [] then crit("\(.query) has no \(.type) record")
     elif .expect != [] and (.data | map(ascii_downcase | rtrimstr(".")) | sort) != .expect then
       crit("\($question) is \($data), not \(.expect | join(" "))")
     else ok("\($question) \($data)") end]
ok: >
  [(.zones[] | (.servers | length | count_text("name server"; "name servers")) as $servers
    | "\(.name): serial \(.serials | map(tostring) | join(", ")) on \($servers)"),
   (.records | select(. != []) | "\(length | count_text("record"; "records")) as expected")] | join("; ")
detect: {paths: [/usr/sbin/named, /usr/sbin/nsd, /usr/sbin/knotd, /usr/sbin/pdns_server],
  units: [named.service, nsd.service, knot.service, pdns.service]}
