title: Proxmox HA
about: >
  The high availability manager of Proxmox VE: quorum, its master, the local resource manager (LRM) of each node, and
  resources that are in error, being fenced or recovered, or not in the requested state. A node in maintenance mode is a
  warning, so that it is not forgotten.
system: Proxmox VE
source: "pve-ha-manager 5.2.8: src/PVE/API2/HA/Status.pm, src/PVE/HA/Tools.pm"
list: 2
roles: [cluster]
applies: {tags: [proxmox-ha]}
every: 60s
verify: {within: 5m, stays: 30s}
fail_after: 2
detect: {paths: [/etc/pve/ha/resources.cfg]}
commands:
  status:
    argv: [/usr/local/lib/opsdeck/opsdeck-pvesh, /cluster/ha/status/current]
    sudo: true
    read: json
    timeout: 30s
facts: |
  # "pve1 (active, Sun Nov 22 00:59:51 2026)" is active.
  def mode: split(" (")[1] | split(",")[0] | rtrimstr(")");
  def of($type): .status.value | map(select(.type == $type));
  {quorum: of("quorum")[0].status, master: (of("master") | map({node, mode: (.status | mode)}) | first),
   fencing: of("fencing")[0]["armed-state"],
   lrm: (of("lrm") | map({node, mode: (.status | mode)})),
   resources: (of("service") | map({name: .sid, node, state, requested: .request_state}))}
rules:
  - when: .quorum == null
    state: unknown
    say: '"the HA manager does not report quorum"'
  - when: .quorum == "OK" and .lrm == []
    state: unknown
    say: '"no node reports its LRM: HA is not in use, or the answer is incomplete"'
  - when: .quorum != null and .quorum != "OK"
    state: crit
    say: '"no quorum: HA does nothing, and this node may be fenced"'
  - when: .resources != [] and .master == null
    state: warn
    say: '"no HA master: nothing manages the resources"'
  - when: .resources != [] and (.master.mode == "old timestamp - dead?" or .master.mode == "detected time drift!")
    state: crit
    say: '"master \(.master.node): \(.master.mode)"'
  - when: .fencing | one_of(["disarming", "disarmed"])
    state: warn
    say: '"HA is disarmed: the guests of a failed node will not be recovered"'
items: |
  def expected: . as $state | ["started", "ignored", "stopped", "disabled", "starting", "stopping", "queued", "migrate",
    "relocate", "deleting", "request_start", "request_start_balance", "request_stop"] | holds($state);
  # A rule reports that HA is disarmed, so the rows do not repeat it.
  (.fencing | one_of(["disarming", "disarmed"])) as $disarmed
  | [.resources[].node] as $used | [.resources[] | select(.requested == "started") | .node] as $needed
  | [.lrm[] | .node as $node | {name: "lrm \(.node)"} + if .mode == "active" or .mode == "idle" then ok(.mode)
       elif .mode == "wait_for_agent_lock" and ($needed | holds($node)) then warn("has resources, but not its lock")
       elif .mode == "wait_for_agent_lock" then ok("idle")
       elif .mode == "disarm mode" and $disarmed then ok("disarmed")
       elif .mode == "restart mode" then ok("restarting")
       elif .mode == "maintenance mode" then warn("in maintenance mode")
       elif .mode == "detected time drift!" then warn("its clock is off")
       elif .mode == "lost_agent_lock" then crit("lost its lock and will be fenced")
       elif .mode == "unable to read lrm status" then unknown("its LRM status cannot be read")
       elif .mode != "old timestamp - dead?" then warn(.mode)
       elif $used | holds($node) then crit("no sign of life (old timestamp)")
       else warn("no sign of life (old timestamp)") end]
  + [.resources[] | ", on \(.node)" as $where
     | {name, id: "guest/\(.name | split(":")[-1])", ha: .state} + if .state == "error" then
         crit("in error: HA no longer manages it\($where)")
       elif .state == "fence" then crit("its node is being fenced\($where)")
       elif .state == "recovery" then crit("waiting for a node to run on (recovery)\($where)")
       elif .state == "not found" then crit("its guest does not exist")
       elif $disarmed and (.state | one_of(["freeze", "ignore"])) then ok("not managed while HA is disarmed\($where)")
       elif .state == "freeze" then warn("frozen while its node restarts\($where)")
       elif .state == "stopped" and .requested == "started" then warn("stopped, but should run\($where)")
       elif .state | expected then ok("\(.state)\($where)")
       else warn("\(.state)\($where)") end]
columns:
  - {name: ha, view: guests, position: 50, help: the state of the guest in the high availability manager}
ok: >
  "\(.resources | length | count_text("resource"; "resources")) on \(.lrm | length
    | count_text("node"; "nodes")), none in error"
metrics:
  - {name: resources, unit: count, value: .resources | length}
