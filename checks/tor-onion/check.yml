title: Tor onion services
about: >
  Checks that tor is running, that its onion services have introduction circuits, and that they answer through tor. Set
  MetricsPort in torrc, the param tor_onions, or both.
system: Tor
list: 5
applies: {tags: [tor]}
every: 10m
fail_after: 2
params:
  tor_unit: {type: text, default: tor@default.service, help: the systemd unit}
  tor_metrics: {type: text, default: "http://127.0.0.1:9035", help: the address of MetricsPort}
  tor_onions:
    type: list
    help: the onion services to fetch
    keys:
      onion: {type: text, required: true, help: "its address, which ends in .onion"}
      path: {type: text, default: /, help: the path to fetch}
  tor_socks: {type: text, default: "127.0.0.1:9050", help: the SOCKS port through which they are fetched}
commands:
  unit:
    argv: [/usr/bin/systemctl, show, -p, "Id,LoadState,ActiveState,SubState", "{tor_unit}"]
    read: {type: fields, separator: "="}
  metrics:
    argv: [/usr/bin/curl, -sS, --max-time, "10", "{tor_metrics}/metrics"]
    optional: true
    exits: [0, 7, 28, 52, 56]
    cap: 1M
    timeout: 15s
    read: {type: openmetrics, empty: true, names: [tor_hs_intro_established_count]}
  fetch:
    argv: [/usr/bin/curl, -sS, --max-time, "60", --socks5-hostname, "{tor_socks}", -w, "\\n%{json}",
      "http://{each.onion}{each.path}"]
    each: tor_onions
    optional: true
    exits: any
    timeout: 70s
    read: http
facts: |
  {unit: .unit.value, measured: (.metrics.status == "ran" and .metrics.exit == 0),
   services: [.metrics.value[]? | {onion: .labels.onion, circuits: .value}],
   fetched: [.fetch.each[]? | select(.status == "ran")
     | {name, onion: (.item.onion | rtrimstr(".onion")), code: .value.code, exit, error: .value.error}]}
rules:
  - when: .unit.LoadState == "not-found"
    state: unknown
    say: '"there is no unit \(.unit.Id): set the param tor_unit"'
  - when: .unit != null and .unit.LoadState != "not-found" and .unit.ActiveState != "active"
    state: crit
    say: '"tor is not running (\(.unit.ActiveState))"'
  - when: .unit.ActiveState == "active" and .measured and .services == []
    state: crit
    say: '"tor has no onion services"'
  - when: .unit.ActiveState == "active" and (.measured | not) and .fetched == []
    state: unknown
    say: >
      "cannot tell whether onion services are reachable: set MetricsPort in torrc, or the param tor_onions"
items: |
  [.services[].onion] as $known | .measured as $measured
  | if .unit.ActiveState != "active" then [] else
    [(.services[] | {name: "\(.onion[:16])…"} +
       if .circuits > 0 then ok("has introduction circuits")
       else crit("has no introduction circuits: nobody can reach it") end),
     (.fetched[] | {name} +
       if .exit == 28 then crit("request through tor timed out")
       elif .exit == 97 then crit("tor cannot reach it")
       elif .exit == 7 then unknown("cannot connect to tor's SOCKS port: check tor_socks")
       elif .exit != 0 then unknown(.error)
       elif .code >= 500 then crit("answers HTTP \(.code)")
       else ok("answers through tor") end),
     (.fetched[] | select($measured and (.onion | one_of($known) | not))
      | {name: "\(.name) (metrics)"} + warn("not an onion service of this tor"))] end
ok: '"\([.services, .fetched | length] | max | count_text("service"; "services")) reachable"'
metrics:
  - {name: introductions, unit: count, value: '[.services[].circuits] | add'}
detect: {paths: [/usr/bin/tor, /usr/sbin/tor], units: [tor.service, tor@default.service]}
