title: Longhorn volumes
about: >
  Checks Longhorn volumes, nodes and disks: replicas that are missing, nodes and disks that are not ready, and disks
  that are nearly full. Runs kubectl the way the host allows: through k3s on a k3s server, with the admin.conf of
  kubeadm on a control plane node, else with a read-only kubeconfig in the home of opsdeck-check.
system: Longhorn
source: "longhorn-manager 1.12.1: k8s/pkg/apis/longhorn/v1beta2, controller/volume_controller.go, controller/monitor"
list: 3
applies: {tags: [longhorn]}
every: 2m
params:
  longhorn_namespace: {type: text, default: longhorn-system, help: the namespace in which it runs}
  longhorn_disk_warn: {type: number, unit: percent, default: 80, help: warn when a disk is this full}
  longhorn_disk_crit: {type: number, unit: percent, default: 90, help: critical when a disk is this full}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, -n, "{longhorn_namespace}", get,
      "volumes.longhorn.io,nodes.longhorn.io", -o, json, --request-timeout=10s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, -n,
      "{longhorn_namespace}", get, "volumes.longhorn.io,nodes.longhorn.io", -o, json,
      --request-timeout=10s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  kubectl:
    argv: [/usr/bin/kubectl, -n, "{longhorn_namespace}", get,
      "volumes.longhorn.io,nodes.longhorn.io", -o, json, --request-timeout=10s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
facts: |
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | {error: $list.error,
     volumes: [$list.items[]? | select(.kind == "Volume") | .status.kubernetesStatus as $claim
       | {name: (if ($claim.pvcName // "") == "" then .metadata.name else "\($claim.namespace)/\($claim.pvcName)" end),
          state: .status.state, robustness: .status.robustness, replicas: .spec.numberOfReplicas,
          scheduled: (.status.conditions | condition("Scheduled")),
          # A standby volume requires a restore until it is activated.
          restoring: (.status.restoreRequired and (.status.isStandby | not)),
          snapshots: (.status.conditions | condition("TooManySnapshots").status)}],
     nodes: [$list.items[]? | select(.kind == "Node") | .metadata.name as $node | .spec as $spec
       | {name: "node \($node)", open: $spec.allowScheduling, ready: (.status.conditions | condition("Ready")),
          schedulable: (.status.conditions | condition("Schedulable").status),
          lacks: [.status.conditions[]? | select(.status == "False") | .type
            | select(one_of(["MountPropagation", "RequiredPackages", "NFSClientInstalled"]))],
          # Longhorn asks for dm_crypt even if no volume is encrypted.
          modules: (.status.conditions | condition("KernelModulesLoaded")),
          disks: [.status.diskStatus // {} | to_entries[] | $spec.disks[.key] as $disk | .value
            | {name: "disk \($node):\($disk.path)", open: $disk.allowScheduling,
               ready: (.conditions | condition("Ready")),
               schedulable: (.conditions | condition("Schedulable").status),
               used: (if .storageMaximum > 0 then 1 - .storageAvailable / .storageMaximum else null end)}]}]}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the volumes: \(.error)"'
  - when: .error == null and .volumes == [] and .nodes == []
    state: unknown
    say: '"found no volumes and no nodes: set longhorn_namespace if Longhorn is in another namespace"'
items: |
  ($params.longhorn_disk_warn / 100) as $warn | ($params.longhorn_disk_crit / 100) as $crit
  | [(.volumes[] | {name} +
       if .robustness == "faulted" then crit("faulted: no usable replica")
       elif .robustness == "degraded" then warn("degraded: fewer than \(.replicas) replicas")
       elif .scheduled.status == "False" then warn("no disk for a replica\(.scheduled.message | after_colon)")
       elif .snapshots == "True" then warn("too many snapshots")
       elif .restoring then warn("being restored")
       elif .robustness == "healthy" then ok("healthy, \(.state)")
       elif .state | one_of(["detached", "attaching", "detaching", "creating", "deleting"]) then ok(.state)
       elif (.robustness // "") == "" then unknown("reports no robustness")
       else warn("\(.robustness), \(.state)") end),
     (.nodes[] | {name} +
        if .ready == null then unknown("has no Ready condition")
        elif .ready.status != "True" then crit("not ready\(.ready.message | after_colon)")
        elif .lacks != [] then warn("lacks \(.lacks | join(", "))")
        elif .open == false then ok("ready, scheduling disabled")
        elif .schedulable != "True" then warn("ready, but takes no new replicas")
        elif .modules.status == "False" then suggestion("ready, but lacks kernel modules\(.modules.message | after_colon)")
        else ok("ready") end,
      (.disks[] | {name} +
        if .ready == null then unknown("has no Ready condition")
        elif .ready.status != "True" then crit("not ready\(.ready.message | after_colon)")
        elif .used >= $crit then crit("\(.used | percent) full")
        elif .used >= $warn then warn("\(.used | percent) full")
        elif .open and .schedulable == "False" then warn("takes no new replicas: too full or overcommitted")
        else ok("less than \($warn | percent) full") end))]
ok: >
  "\(.volumes | length | count_text("volume"; "volumes")) fine, \(.nodes | length | count_text("node"; "nodes")) ready"
metrics:
  - {name: volumes, unit: count, value: '.volumes | length'}
  - name: used
    unit: ratio
    full: 1
    value: '[.nodes[].disks[] | {key: (.name | ltrimstr("disk ")), value: .used}] | from_entries'
