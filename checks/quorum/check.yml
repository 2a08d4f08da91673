title: Cluster quorum
system: corosync, Proxmox VE cluster
list: 1
about: >
  The votes of a corosync or Proxmox VE cluster as this node counts them, its quorum device, and which further losses it
  survives. A cluster stays quorate after its reserve is gone: act then, not when it stops.
roles: [cluster, voter]
applies: {tags: [cluster]}
every: 60s
verify: {within: 2m, stays: 10s, after: file write /etc/pve/corosync.conf}
view: quorum
# Not corosync.conf: Debian's package installs an example.
detect: {paths: [/run/corosync.pid, /etc/corosync/authkey]}
commands:
  quorumtool:
    argv: [/usr/sbin/corosync-quorumtool, -siH]
    sudo: true
    present: /usr/sbin/corosync-quorumtool
    exits: [0, 2]
    read: lines
  nodes:
    argv: [/usr/sbin/corosync-cmapctl, nodelist.node]
    sudo: true
    present: /usr/sbin/corosync-cmapctl
    optional: true
    read: {type: fields, separator: "="}
  unit:
    argv: [/usr/bin/systemctl, is-active, corosync.service]
    optional: true
    exits: [0, 3]
    read: lines
facts: |
  def hex: reduce (ltrimstr("0x") | ascii_upcase | explode[]) as $c (0; . * 16 + $c - (if $c > 57 then 55 else 48 end));
  # "0x00000001  1  A,V,NMW 192.0.2.11 (local)": id, votes, flags (only with a quorum device) and name
  def node: (. - ["(local)"]) as $words | (if ($words | length) > 3 then $words[2] else "" end) as $flags
    | {name: $words[-1], id: ($words[0] | hex), votes: ($words[1] | num), local: (.[-1] == "(local)"), flags: $flags,
       fault: ({NR: "daemon not running", NA: "daemon hangs", NV: "no vote cast"} as $faults
         | $flags | split(",") | map($faults[.] // empty) | first)};
  [.nodes.value // {} | to_entries[] | select(.key | endswith(".ring0_addr (str)")) | .value] as $known
  # "nodelist.node.0.name (str) = pve1", and likewise its nodeid and ring0_addr
  | [.nodes.value // {} | to_entries | group_by(.key | split(".")[2])[]
     | map(.key |= (split(".")[-1] | words[0])) | from_entries | select(.name != null)] as $named
  | (.quorumtool.value // []) as $lines
  | [$lines[] | select(startswith("0x")) | words] as $rows
  | ([$rows[] | select(.[2] == "Qdevice") | .[1] | num] | first) as $device_votes
  | {read: ($lines != []), unit: .unit.value[0], nodes: [$rows[] | select(.[2] != "Qdevice") | node],
     device_votes: $device_votes, quorate: ($lines | field("Quorate")), members: ($lines | field("Nodes") | num),
     votes: ($lines | field("Total votes") | num), expected: ($lines | field("Expected votes") | num),
     needed: ($lines | field("Quorum") // "" | words[0] | num)}
  | .names = ([($named[] | {key: .ring0_addr, value: .name} | select(.key != null)),
      (.nodes[] as $node | $named[] | select(.nodeid | num == $node.id) | {key: $node.name, value: .name})]
      | from_entries)
  | .cut = (.quorate == "Yes" and (.nodes | length) < .members)
  # With host names in corosync.conf it is unknown which of them are the members.
  | .missing = $known - [.nodes[].name]
  | if .cut or (.missing | length) > ($known | length) - (.nodes | length) then .missing = [] else . end
  # All votes are there without the device: it was removed. Its row stays until each corosync is restarted.
  | .removed = (.device_votes == 0 and .votes != null and .votes >= .expected)
  | if .removed then .nodes = (.nodes | map(.fault = null)) else . end
  | .spare = (try (.votes - .needed) catch null)
  | .names as $names | .absent = [.missing[] | $names[.] // .]
  | .voters = [(.nodes[] | {name: ($names[.name] // .name), votes}),
               (select($device_votes > 0) | {name: "the quorum device", votes: $device_votes})]
  | .fatal = [.spare as $spare | .voters[] | select(.votes > $spare) | .name]
  | .survives = ([.spare as $spare | .voters | map(.votes) | sort | reverse as $largest
      | range(length + 1) | select(($largest[:.] | add // 0) <= $spare)] | max)
  # If all that is wrong is one missing node, and its host is down, only that host is reported.
  | ([$named[].nodeid | num] - [.nodes[].id]) as $absent_ids
  | (.quorate == "Yes" and all(.nodes[]; .fault == null) and .device_votes != 0) as $is_sound
  | .hidden = {node_id: ([.nodes[] | select(.local) | .id][0] // $previous.hidden.node_id),
      absent_id: (if $is_sound and ($absent_ids | length) == 1 then $absent_ids[0] else null end)}
rules:
  - when: (.read | not) and (.unit == "failed" or .unit == "inactive")
    state: crit
    say: '"corosync does not run on this node (\(.unit))"'
  - when: .read and (.quorate == null or .expected == null or .spare == null)
    state: unknown
    say: '"corosync-quorumtool does not show votes and quorum"'
  - when: .cut
    state: unknown
    say: '"corosync-quorumtool lists only \(.nodes | length) of \(.members) members"'
  - when: .quorate == "No"
    state: crit
    say: >
      "NO QUORUM: \(.votes) of \(.expected) votes, \(.needed) needed: "
      + if .votes < .needed then "the cluster has stopped" else "this node has not finished joining" end
  - when: .quorate == "Yes" and .spare != null and .votes < .expected
    state: warn
    say: >
      "\(.votes) of \(.expected) votes" + (if .missing == [] then "" else ", missing \(.absent | join(", "))" end)
      + if .survives == 0 then "; it has quorum, but survives no further loss: without \(.fatal | join(" or ")) it stops"
        else "; it has quorum" end
  - when: .quorate == "Yes" and .votes >= .expected and .missing != []
    state: warn
    say: >
      "\(.absent | join(", ")) in corosync.conf is not a member, and its vote is not expected"
  - when: any(.nodes[]; .fault != null)
    state: warn
    say: >
      .names as $names | "the quorum device gives no vote to \([.nodes[] | select(.fault != null)
        | "\($names[.name] // .name) (\(.fault))"] | join(", "))"
  - when: .device_votes == 0 and (.removed | not)
    state: warn
    say: '"the quorum device has no vote"'
items: |
  def votes: count_text("vote"; "votes");
  . as $cluster
  | def member($address): {name: ($cluster.names[$address] // $address), id: "node/\($address)"};
  def without($votes): if $cluster.quorate != "Yes" or $cluster.spare == null or $cluster.cut then null
    elif $votes > $cluster.spare then "loses quorum" else "safe" end;
  # The device's vote is lost with the last node that gets it.
  def at_stake: .name as $name
    | .votes + if any($cluster.nodes[]; .name != $name and .fault == null) then 0 else $cluster.device_votes // 0 end;
  [(.nodes[] | member(.name) + {votes, reboot: without(at_stake)}
     + if .fault == null then ok("member") else warn("member; quorum device: \(.fault)") end),
   (.missing[] | member(.) + {reboot: "is missing"} + warn("not a member")),
   # The lowest address of a member tells clusters apart. The check qdevice makes the same id.
   .removed as $removed | (.device_votes | numbers
     | {name: "qdevice", id: "qdevice/\([$cluster.nodes[].name] | min)", votes: .}
     + if . > 0 then ok(votes) + {reboot: without(.)}
     elif $removed then ok("removed; this row goes when corosync is restarted on each node") else warn(votes) end)]
  | map(.in_summary = true)
columns:
  - {name: votes, unit: count, position: 10, help: the votes that it has in the cluster}
  - {name: reboot, position: 20, help: whether the cluster keeps its quorum without it}
ok: >
  "\(.votes) of \(.expected) votes; "
  + if .survives == 0 then "survives no loss: without \(.fatal | join(" or ")) it stops"
    elif .survives == 1 then "survives the loss of any one of \([.voters[].name] | join(", "))"
    else "survives the loss of any \(.survives) of \(.voters | length) voters" end
metrics:
  - {name: votes, unit: count, value: .votes}
  - {name: spare, unit: count, value: .spare}
  # The policy's keep_quorum asks for these two.
  - {name: own_votes, unit: count, value: '[.nodes[] | select(.local) | .votes] | first'}
