title: Firewall
about: >
  Whether a firewall filters incoming traffic: ufw, firewalld, or nftables or iptables rules that drop or reject it.
  Also warns if only IPv4 or only IPv6 is filtered. That there is no firewall is a suggestion if refs/HOST/firewall says
  so, and a warning if there was one before. The zones of firewalld are not checked.
system: Firewall
list: 1
applies: {tags: [linux]}
every: 30m
params:
  firewall: {type: any, choices: ["on", "off", true, false], help: '"off" for a host that needs no firewall'}
commands:
  ufw:
    argv: [/usr/sbin/ufw, status]
    sudo: true
    present: /usr/sbin/ufw
    read: lines
  firewalld:
    argv: [/usr/bin/firewall-cmd, --state]
    sudo: true
    present: /usr/bin/firewall-cmd
    exits: any
    read: {type: lines, empty: true}
  nft:
    argv: [/usr/sbin/nft, -s, list, ruleset]
    sudo: true
    present: /usr/sbin/nft
    cap: 1M
    read: {type: lines, empty: true}
  iptables:
    argv: [/usr/sbin/iptables, -w, "5", -S]
    sudo: true
    present: /usr/sbin/iptables
    cap: 1M
    read: lines
  ip6tables:
    argv: [/usr/sbin/ip6tables, -w, "5", -S]
    sudo: true
    present: /usr/sbin/ip6tables
    optional: true
    cap: 1M
    read: lines
facts: |
  # What happens to a packet that matches no condition: "accept", "drop" or "return". The input lists the rules
  # without a condition as {chain, action, to}. The kernel allows no loops.
  def verdict($chain): . as $rules
    | reduce (.[] | select(.chain == $chain)) as $rule (null;
        . // if $rule.action == "goto" then $rules | verdict($rule.to)
             elif $rule.action == "jump" then $rules | verdict($rule.to) | if . == "return" then null else . end
             else $rule.action end) | . // "return";
  def drops($chain; $by_policy): verdict($chain) | . == "drop" or (. == "return" and $by_policy);
  def unquoted: split("\\\"") | join("") | split("\"lo\"") | join("lo")
    | split("\"") | [.[range(0; length; 2)]] | join("TEXT") | words;
  def is_new: ascii_downcase | split(",") | holds("new");
  # Both skip the words that exclude no new connection from outside.
  def iptables_rule: if .[0] == "-m" or .[0] == "--comment" or .[:2] == ["--dst-type", "LOCAL"]
      or ((.[0] == "--ctstate" or .[0] == "--state") and (.[1] | is_new)) then .[2:] | iptables_rule
    elif .[:3] == ["!", "-i", "lo"] then .[3:] | iptables_rule
    elif .[0] == "-g" then {action: "goto", to: .[1]}
    elif .[0] == "-j" then
      {action: ({ACCEPT: "accept", DROP: "drop", REJECT: "drop", RETURN: "return"}[.[1]] // "jump"), to: .[1]}
    else empty end;
  def nft_rule: if .[0] | IN("counter", "log") then .[1:] | nft_rule
    elif .[0] | IN("packets", "bytes", "name", "prefix", "level", "group", "flags") then .[2:] | nft_rule
    elif (.[:2] == ["ct", "state"] and (.[2] | is_new)) or .[1:3] == ["!=", "lo"] then .[3:] | nft_rule
    elif .[:4] == ["fib", "daddr", "type", "local"] then .[4:] | nft_rule
    elif .[0] == "reject" then {action: "drop"}
    else select(.[0] | IN("accept", "drop", "return", "jump", "goto")) | {action: .[0], to: .[1]} end;
  def iptables_filters: holds("-P INPUT DROP") as $by_policy
    | [.[] | select(startswith("-A ")) | unquoted | {chain: .[1]} + (.[2:] | iptables_rule)]
    | drops("INPUT"; $by_policy);
  # The address families of the tables that filter.
  def nft_families: ["\n" + join("\n") | split("\ntable ")[1:][] | split("\nchain ")
    | select(.[0] | contains("\nflags dormant") | not) | (.[0][:8] | words[0]) as $family
    | [.[1:][] | split("\n") | {chain: (.[0] | words[0]), line: .[1:][]}] as $lines
    | [$lines[] | {chain} + (.line | unquoted | nft_rule)] as $rules
    | $lines[] | select(.line | startswith("type filter hook input")) | . as $hook
    | select($rules | drops($hook.chain; $hook.line | contains("policy drop")))
    | $family | select(IN("ip", "ip6", "inet"))];
  def is_nft_rule: . != "}" and (any(startswith("table ", "chain ", "type filter hook"); .) | not);
  [.nft.value | list[] | trim] as $nft | ($nft | nft_families) as $families
  | (.iptables.value | if . then iptables_filters else null end) as $iptables
  | {off: ($params.firewall | . == "off" or . == false),
     ufw: (.ufw.value | list | field("Status")),
     firewalld: (.firewalld | if .status == "ran" then .value[0] // (.stderr | lines | first) else null end),
     ipv4: ($iptables or $families - ["ip6"] != []),
     ipv6: (.ip6tables | if $families - ["ip"] != [] then true elif .value then .value | iptables_filters
            elif .status == "absent" and $families != [] then false else null end),
     iptables: ($iptables == true), nftables: ($families != []),
     rules: (if .iptables.value then [.iptables.value[] | select(startswith("-A "))] | length
             elif .nft.value then [$nft[] | select(is_nft_rule)] | length else null end)}
  | .by = [if .ufw == "active" and $iptables != false then "ufw" else empty end,
           if .firewalld == "running" then "firewalld" else empty end,
           if .nftables then "nftables" else empty end, if .iptables then "iptables" else empty end]
rules:
  - when: (.off | not) and .by != [] and .firewalld != "running" and .ipv6 == (.ipv4 | not)
    state: warn
    say: '"\(.by | last) filters only \(if .ipv4 then "IPv4, not IPv6" else "IPv6, not IPv4" end)"'
items: |
  [select((.off | not) and .by == []) | {name: "no firewall", line: "no firewall"} + warn(
    if .ufw == "active" then "ufw is on, but allows incoming traffic by default"
    elif .ufw then "ufw is off" elif .firewalld then "firewalld is \(.firewalld)"
    else "no rule drops or rejects incoming traffic" end)]
ok: >
  if .by != [] then "incoming traffic is filtered by \(.by | join(" and "))"
  elif .off then "no firewall needed" else "incoming traffic is not filtered" end
metrics:
  - {name: rules, unit: count, value: .rules}
baseline:
  type: lines
  from: '[select(.by == []) | "no firewall"]'
  follows:
    "* * *tables*": "-no firewall"
    "* * *ufw*": "-no firewall"
    "* * *firewall*": "-no firewall"
detect: {paths: [/usr/sbin/ufw, /usr/sbin/nft, /usr/sbin/iptables, /usr/bin/firewall-cmd]}
