title: DNS server, as a client sees it
about: >
  Asks the host for each name that you list; the check services tries only a few. The bastion asks, so the host needs no dig.
  To compare the answers of several resolvers, or to expect certain records, use the check dns-resolvers.
system: DNS resolvers
list: 1
applies: {tags: [dns-server]}
from: bastion
every: 60s
params:
  dns_names:
    type: list
    required: true
    help: the names to look up
    keys:
      type: {type: text, default: A, help: the record type}
commands:
  replies:
    each: dns_names
    argv: [/usr/bin/dig, "@{address|127.0.0.1}", -q, "{each}", -t, "{each.type}", +time=2, +tries=2]
    exits: [0, 9]
    timeout: 15s
    read: {type: dig, empty: true}
facts: |
  {answers: [.replies.each[]? | select(.status == "ran") | .item.type as $type | {name, $type}
    + (.value[0] | {error, status, ms, data: ([.records[]? | select(.type == $type).data] | sort)})]}
items: |
  [.answers[] | {name} + if .error then crit("no answer (\(.error))")
     elif .status != "NOERROR" then crit("answers \(.status)")
     elif .data == [] then crit("has no \(.type) record")
     else ok("\(.type) \(.data[0])") end]
ok: '"answers for \(.answers | length | count_text("name"; "names"))"'
metrics:
  - {name: answer, unit: seconds, value: .answers | by_name(.ms / 1000)}
