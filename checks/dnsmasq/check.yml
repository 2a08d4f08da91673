title: dnsmasq
about: >
  Whether dnsmasq answers, whether the servers it forwards to answer, whether its configuration is valid, and how many
  DHCP leases it has.
system: dnsmasq
list: 1
roles: [resolver]
applies: {tags: [dnsmasq]}
every: 60s
params:
  dnsmasq_forwards: {type: list, help: names to look up through the upstream servers}
  dnsmasq_address: {type: text, default: "127.0.0.1", help: the address on which dnsmasq listens}
  dnsmasq_port: {type: integer, default: 53, help: the port on which dnsmasq listens}
  dnsmasq_config: {type: text, default: /etc/dnsmasq.conf, help: the configuration file}
  dnsmasq_confdir: {type: text, default: "/etc/dnsmasq.d,.dpkg-dist,.dpkg-old,.dpkg-new",
    help: "the directory with more configuration, and the file endings to skip"}
  dnsmasq_leases: {type: text, default: /var/lib/misc/dnsmasq.leases, help: the lease file}
  dnsmasq_pool: {type: integer, unit: count, help: the size of dhcp-range; warn when 90% of it is leased}
commands:
  counters:
    argv: [/usr/bin/dig, "@{dnsmasq_address}", -p, "{dnsmasq_port}", +time=2, +tries=1,
      -c, CH, -t, TXT, version.bind, servers.bind, cachesize.bind, insertions.bind, evictions.bind,
      misses.bind, hits.bind]
    exits: [0, 9]
    timeout: 25s
    read: {type: dig, empty: true}
  forwards:
    each: dnsmasq_forwards
    argv: [/usr/bin/dig, "@{dnsmasq_address}", -p, "{dnsmasq_port}", -q, "{each}", +time=4, +tries=1]
    exits: [0, 9]
    optional: true
    read: {type: dig, empty: true}
  test:
    argv: [/usr/sbin/dnsmasq, --test, -C, "{dnsmasq_config}",
      "--conf-dir={dnsmasq_confdir}"]
    exits: any
    optional: true
    read: exit
  leases:
    argv: [/usr/bin/cat, "{dnsmasq_leases}"]
    optional: true
    read: {type: lines, empty: true}
facts: |
  # The texts of a counter: version.bind. 0 CH TXT "dnsmasq-2.90"
  def texts($name): [.counters.value // [] | .[].records[] | select(.name // "" | startswith("\($name).bind"))
    | .data | split("\"") | map(select(trim != ""))] | first;
  {statuses: (.counters.value | map_unless_null(.status | values)),
   error: ([.counters.value // [] | .[].error | values] | first),
   version: (texts("version")[0] // "" | ltrimstr("dnsmasq-")),
   # Without any, dnsmasq sends an answer that dig cannot read.
   servers: (texts("servers") | map_unless_null(words | {name: .[0], failed: (.[2] | num)})),
   hits: (texts("hits")[0] | num), misses: (texts("misses")[0] | num), evictions: (texts("evictions")[0] | num),
   bad_config: (if .test.status == "ran" and .test.exit != 0
     then .test.stderr | lines | map(select(. != "")) | first else null end),
   leases: (.leases.value | map_unless_null(select(startswith("duid") | not))),
   forwards: [.forwards.each[]? | select(.status == "ran") | {name} + .value[0]]}
rules:
  - when: .statuses == []
    state: crit
    say: '"dnsmasq does not answer\(if .error then " (\(.error))" else "" end)"'
  - when: (.statuses // []) != [] and .hits == null
    state: unknown
    say: '"the answer is not from dnsmasq, or its counters are disabled (\(.statuses | unique | join(", ")))"'
  - when: .bad_config != null
    state: warn
    say: '"invalid configuration, dnsmasq would not restart: \(.bad_config)"'
  - when: $params.dnsmasq_pool != null and (.leases | length) >= $params.dnsmasq_pool * 0.9
    state: warn
    say: '"\(.leases | length) of \($params.dnsmasq_pool) DHCP addresses are leased: extend dhcp-range"'
items: |
  ([.servers[]?.name] | join(", ")) as $servers
  | if .statuses == [] then [] else [.forwards[] | {name}
      + if .error then crit("no answer from \($servers): \(.error)")
        elif .status != "NOERROR" then crit("\(.status) from \($servers)")
        else ok("answered") end] end
ok: '"dnsmasq \(.version) answers, \(.servers | length | count_text("upstream server"; "upstream servers"))"'
metrics:
  - {name: hits, unit: count, value: .hits}
  - {name: misses, unit: count, value: .misses}
  - {name: evictions, unit: count, value: .evictions}
  - {name: leases, unit: count, value: .leases | arrays | length}
  - {name: failed, unit: count, value: .servers | by_name(.failed)}
# Not the program, which libvirt and LXC install too.
detect: {paths: [/usr/lib/systemd/system/dnsmasq.service, /etc/init.d/dnsmasq], script: detect.sh, units: [dnsmasq.service]}
