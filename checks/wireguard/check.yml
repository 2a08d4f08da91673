title: WireGuard
about: >
  Whether the WireGuard interfaces are up, and their peers connected. Only peers with a PersistentKeepalive on this host
  and those in the params must be connected all the time.
system: WireGuard
list: 1
applies: {tags: [wireguard]}
every: 60s
params:
  wireguard_peers:
    type: list
    help: peers that must be connected
    keys:
      key: {type: text, required: true, help: its public key}
  wireguard_minutes: {type: number, unit: minutes, default: 5, help: how old the last handshake may be}
  wireguard_interfaces: {type: list, help: interfaces that must be up}
commands:
  handshakes:
    argv: [/usr/bin/wg, show, all, latest-handshakes]
    sudo: true
    read: {type: lines, empty: true}
  keepalives:
    argv: [/usr/bin/wg, show, all, persistent-keepalive]
    sudo: true
    optional: true
    read: {type: lines, empty: true}
  interfaces:
    argv: [/usr/bin/wg, show, interfaces]
    optional: true
    read: {type: lines, empty: true}
facts: |
  ($params.wireguard_peers | list) as $named
  | [.keepalives.value | list[] | split("\t") | select(.[2] != "off") | .[:2]] as $kept
  | [.handshakes.value | list[] | split("\t") | .[1] as $key
     | ([$named[] | select(.key == $key) | .name] | first) as $name
     | {interface: .[0], key: $key, name: ($name // $key[:12]), watched: ($name != null or (.[:2] | IN($kept[]))),
        seen: (.[2] | num | if . == 0 then null else . end)}] as $peers
  | {peers: $peers, interfaces: ([(.interfaces.value | list[] | words[]), $peers[].interface] | unique),
     missing: [select(.handshakes.status == "ran") | $named[] | select(.key | IN($peers[].key) | not) | .name]}
  | .down = ($params.wireguard_interfaces | list) - .interfaces
  | .limit = 60 * $params.wireguard_minutes
  | remember_gone(.interfaces[] | select(one_of($params.wireguard_interfaces) | not); $previous; $params.opsdeck_excepted)
rules:
  - when: .interfaces == []
    state: crit
    say: '"no WireGuard interface is up"'
  - when: .interfaces != [] and .down != []
    state: crit
    say: '"not up: \(.down | join(", "))"'
items: |
  ($now - .limit) as $oldest
  | [(.peers[] | {name} + (if .watched | not then ok("need not be connected")
        elif .seen == null then crit("never connected to \(.interface)")
        elif .seen < $oldest then crit("not connected since \(.seen | todate)") else ok("connected") end)),
     (select(.interfaces != []) | .missing[] | {name: .} + crit("not configured on this host"))]
  + [select(.interfaces != []) | gone_items("crit")]
ok: >
  "\(.interfaces | join(", ")) up, "
  + "\([.peers[] | select(.watched)] | length | count_text("required peer"; "required peers")) connected"
metrics:
  - {name: peers, unit: count, value: .peers | length}
  - name: handshake
    unit: seconds
    value: '[.peers[] | select(.seen) | {key: .name, value: ($now - .seen)}] | from_entries'
valid_until: >
  .limit as $limit
  | [(.peers[] | select(.watched and .seen) | .seen + $limit + 1 | select(. > $now)), $now + 3600] | min
detect:
  paths: [/usr/bin/wg, /etc/wireguard]
