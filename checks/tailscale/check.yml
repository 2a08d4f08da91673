title: Tailscale
about: >
  Whether this node is connected to its tailnet, problems that tailscaled reports, when the keys of this and other nodes
  expire, whether UDP and relays work, and whether the next host of the fleet answers through the tailnet.
system: Tailscale
source: "tailscale 1.103.0: ipn/ipnstate, health, cmd/tailscale/cli/netcheck.go"
list: 1
roles: [system]
applies: {tags: [tailscale]}
every: 2m
params:
  tailscale_nodes: {type: list, default: [], help: nodes that must be online and answer a ping}
  tailscale_expiry_days: {type: number, unit: days, default: 14, help: warn this long before a key expires}
commands:
  status:
    argv: [/usr/bin/tailscale, status, --json]
    exits: [0, 1]
    cap: 4M
    read: {type: lines, empty: true}
  netcheck:
    argv: [/usr/bin/tailscale, netcheck]
    optional: true
    timeout: 20s
    read: lines
  pings:
    script: ping.sh
    argv: ["{tailscale_nodes}"]
    input: [peers]
    present: /usr/bin/tailscale
    optional: true
    timeout: 15s
    read: {type: lines, empty: true}
facts: |
  def node: {name: (.DNSName | split(".") | first // "" | ascii_downcase), host: (.HostName | ascii_downcase),
    online: .Online, expires: (.KeyExpiry | epoch | if . > 0 then . else null end)};
  # `Health` mixes faults with remarks, and does not give their severity.
  def remark: contains("--accept-routes is false") or startswith("An update from version")
    or startswith("This is an unstable version") or startswith("SELinux is enabled")
    or startswith("Fetching TLS certificate") or startswith("Tailnet Lock state is only");
  # JSON, perhaps below a remark; or text, for some errors
  (.status.value // []) as $lines
  | ($lines | join("\n") | .[(index("{") // 0):] | (try fromjson catch null) | if type == "object" then . else {} end) as $status
  | ([$status.Self, $status.Peer[]?] | map(values | node)) as $nodes
  | (.netcheck.value | map_unless_null(trim | ltrimstr("* "))) as $report
  # A failed login can leave the state at NoState or Starting.
  | ([($status.Health // $lines)[] | select(contains("ogged out"))] | first) as $logged_out
  | {state: (if .status.stderr | ascii_downcase | contains("failed to connect to local") then "NoDaemon"
       elif $logged_out != null and $status.BackendState != "Running" then "NeedsLogin"
       else $status.BackendState end),
     login_error: ($logged_out // "" | split("login error was: ")[1]),
     self: $nodes[0], online: ($nodes[1:] | map(select(.online)) | length),
     health: ($status.Health // [] | map(select(remark | not))),
     wanted: [$params.tailscale_nodes | list[] | ascii_downcase as $name
       # Only the DNS name is unique: a clone or an old installation has the same host name.
       | {name: ., node: ($nodes | map(select(.name == $name)) + map(select(.host == $name)) | first)}],
     silent: ([.pings.value[]? | words | select(.[1] == "silent")[0]] | unique),
     udp: ($report // [] | field("UDP")),
     relays: ($report | map_unless_null(select(startswith("- ") and test("[0-9](m|µ)?s ")))),
     days: $params.tailscale_expiry_days}
rules:
  - when: .state | one_of(["NoDaemon", "NeedsLogin", "Stopped", "NeedsMachineAuth"])
    state: crit
    say: >
      {NoDaemon: "tailscaled is not running",
       NeedsLogin: "logged out: run tailscale up\(if .login_error then " (\(.login_error))" else "" end)",
       Stopped: "stopped: run tailscale up",
       NeedsMachineAuth: "waiting for approval by an admin of the tailnet"}[.state]
  - when: .state == "Starting" or .state == "NoState"
    state: warn
    say: '"still starting"'
  - when: >
      .state | one_of(["Running", "NoDaemon", "NeedsLogin", "Stopped", "NeedsMachineAuth", "Starting", "NoState"]) | not
    state: unknown
    say: '"unknown state\(.state | after_colon)"'
  - when: .state == "Running" and .self.online == false
    state: crit
    say: '"not connected to the coordination server"'
  - when: .self.expires != null and .self.expires <= $now
    state: crit
    say: '"the key of this node has expired"'
  - when: .self.expires > $now and .self.expires - $now < .days * 86400
    state: warn
    say: '"the key of this node expires on \(.self.expires | todate[:10])"'
  - when: .state == "Running" and .health != []
    state: warn
    say: '"tailscaled reports: \(.health | join("; "))"'
  - when: .udp == "false"
    state: warn
    say: '"UDP is blocked: all traffic goes through relays"'
  - when: .relays == []
    state: warn
    say: '"no relay (DERP) can be reached"'
items: |
  def unreachable: crit("online, but does not answer a ping through the tailnet");
  (.days * 86400) as $soon | .silent as $silent
  | if .state != "Running" then [] else [.wanted[] | .node.expires as $expires | {name}
      + if .node == null then crit("not in the tailnet")
        elif $expires != null and $expires <= $now then crit("its key has expired")
        elif .node.online | not then crit("offline")
        elif .node.name | IN($silent[]) then unreachable
        elif $expires != null and $expires - $now < $soon then warn("its key expires on \($expires | todate[:10])")
        else ok("online") end]
      + [$silent - [.wanted[].node.name] | .[] | {name: .} + unreachable] end
ok: >
  "connected as \(.self.name)"
  + (if .wanted == [] then "" else ", \(.wanted | length | count_text("node"; "nodes")) online" end)
metrics:
  - {name: online, unit: count, value: .online}
  - {name: key, unit: seconds, value: .self.expires - $now}
valid_until: >
  (.days * 86400) as $soon
  | [.self, .wanted[].node | .expires | values | ., . - $soon + 1] | next_time($now; 86400)
detect: {paths: [/usr/bin/tailscale], units: [tailscaled.service]}
