title: Quorum witness
system: corosync-qnetd
list: 1
about: >
  The clusters that use this witness: which of their nodes are connected and are members, and the vote that each node
  was given.
roles: [cluster, quorum-device]
applies: {tags: [qnetd]}
every: 60s
verify: {within: 2m, stays: 10s, after: 'package *upgrade *'}
view: quorum
fail_after: 2
params:
  qnetd_clusters: {type: list, help: clusters that must be connected}
commands:
  list:
    argv: [/usr/bin/corosync-qnetd-tool, -lv]
    sudo: true
    read: {type: lines, empty: true}
  status:
    argv: [/usr/bin/corosync-qnetd-tool, -s]
    sudo: true
    read: fields
  unit:
    argv: [/usr/bin/systemctl, is-active, corosync-qnetd.service]
    optional: true
    exits: [0, 3]
    read: lines
facts: |
  # "Node ID 1:", then "Configured node list: 1, 2", "Membership node list: 1, 2" and "Vote: No change (ACK)"
  def node: split(":")[0] as $id | split("\n") | map(trim)
    | {id: $id, vote: (field("Vote") // "" | split("(")[1] // null | if . then rtrimstr(")") else . end),
       configured: (field("Configured node list") // "" | split(", ")),
       members: (field("Membership node list") // "" | split(", "))};
  {clusters: [.list.value // [] | join("\n") | split("Cluster \"")[1:][] | split("\n    Node ID ") as $parts
     | {name: ($parts[0] | split("\":")[0]), nodes: ($parts[1:] | map(node))}
     | ([.nodes[].configured[]] | unique) as $configured | .away = $configured - [.nodes[].id]
     | .outside = $configured - [.nodes[].members[]] - .away],
   read: (.status.status == "ran"), installed: (.status.stderr | contains("not found") | not), unit: .unit.value[0],
   count: (.status.value["Connected clusters"] | num), clients: (.status.value["Connected clients"] | num)}
  | .missing = ($params.qnetd_clusters | list) - [.clusters[].name]
  | remember_gone("cluster \(.clusters[].name | select(one_of($params.qnetd_clusters) | not))"; $previous; $params.opsdeck_excepted)
  # If all that is wrong is one missing node, and its host is down, only that host is reported.
  | [.clusters[] | {cluster_name: .name, absent_id: (.away[] | num)}] as $absent
  | (.missing + .gone == [] and all(.clusters[]; .outside == [] and all(.nodes[]; .vote == "ACK"))) as $is_sound
  | .hidden = (if $is_sound and ($absent | length) == 1 then $absent[0] else null end)
rules:
  - when: .installed and (.unit == "failed" or .unit == "inactive")
    state: crit
    say: '"corosync-qnetd does not run (\(.unit)), so its clusters have lost one vote"'
  - when: .count == 0
    state: crit
    say: '"no cluster is connected"'
  - when: .read and .count == null
    state: unknown
    say: '"corosync-qnetd-tool does not show how many clusters are connected"'
  - when: .count > 0 and .missing != []
    state: crit
    say: '"not connected: \(.missing | join(", "))"'
items: |
  [.clusters[] | "\(.nodes | length | count_text("node"; "nodes")), all with ACK" as $fine | {name} + ([
     (select(.away != []) | warn("node \(.away | join(", ")) is not connected")),
     (select(.outside != []) | warn("node \(.outside | join(", ")) is not a member")),
     (.nodes[] | select(.vote != "ACK" and .vote != null) | warn("node \(.id) has \(.vote)")),
     (.nodes[] | select(.vote == null) | unknown("the vote of node \(.id) is missing in the output"))
   ] | together($fine))]
  + [select(.count > 0) | gone_items("crit")]
ok: >
  "\(.count | count_text("cluster"; "clusters")) with \(.clients
    | count_text("client"; "clients")), every node connected"
metrics:
  - {name: clusters, unit: count, value: .count}
  - {name: clients, unit: count, value: .clients}
detect: {paths: [/run/corosync-qnetd, /etc/systemd/system/multi-user.target.wants/corosync-qnetd.service]}
