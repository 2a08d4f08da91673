title: Kubernetes nodes
about: >
  Checks that the API server answers, and that every node is ready, open for new pods and not short of memory, disk or
  process IDs. Runs kubectl the way the host allows: through k3s on a k3s server, with the admin.conf of kubeadm on a
  control plane node, else with a read-only kubeconfig in the home of opsdeck-check.
system: Kubernetes, k3s
list: 3
applies: {tags: [kubernetes]}
every: 60s
verify: {within: 5m, stays: 30s}
params:
  kubernetes_nodes: {type: list, help: nodes that must exist}
  kubernetes_cordoned: {type: list, help: nodes that may be closed for new pods}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, get, nodes, -o, json, --request-timeout=10s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get, nodes, -o, json,
      --request-timeout=10s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  kubectl:
    argv: [/usr/bin/kubectl, get, nodes, -o, json, --request-timeout=10s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
facts: |
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | {error: $list.error,
     nodes: [$list.items[]? | (.status.conditions | condition("Ready")) as $ready
       | {name: .metadata.name, version: .status.nodeInfo.kubeletVersion, cordoned: (.spec.unschedulable == true),
          ready: $ready.status, message: $ready.message,
          # Every other condition names a problem.
          problems: [.status.conditions[]? | select(.type != "Ready")
            | if .type == "EtcdIsVoter" then select(.status == "False") | "not a voting member of etcd"
              else select(.status == "True") | .type end]}]}
  | .missing = ($params.kubernetes_nodes | list) - [.nodes[].name]
  # Without a kubeconfig, kubectl tries localhost:8080. That says nothing about the cluster.
  | .api_down = (.error // "" | test("refused|imeout|no route to host|unable to handle")
                                and (contains("localhost:8080") | not))
rules:
  - when: .api_down
    state: crit
    say: '"the API server does not answer: \(.error)"'
  - when: .error != null and (.api_down | not)
    state: unknown
    say: '"kubectl could not list the nodes: \(.error)"'
  - when: .error == null and .nodes == []
    state: crit
    say: '"the cluster has no nodes"'
  - when: .error == null and .missing != []
    state: crit
    say: '"missing from the cluster: \(.missing | join(", "))"'
items: |
  [.nodes[] | {name} +
    if .ready == null then unknown("has no Ready condition")
    elif .ready == "Unknown" then crit("its kubelet stopped reporting")
    elif .ready != "True" then crit("not ready: \(.message)")
    elif .problems | holds("NetworkUnavailable") then crit("its network is not configured")
    elif .problems != [] then warn(.problems | join(", "))
    elif .cordoned | not then ok("ready, \(.version)")
    elif .name | one_of($params.kubernetes_cordoned) then ok("ready, cordoned, \(.version)")
    else warn("cordoned: takes no new pods") end]
ok: '"\(.nodes | length | count_text("node"; "nodes")) ready"'
metrics:
  - {name: nodes, unit: count, value: 'if .error == null then .nodes | length else null end'}
  - name: ready
    unit: count
    value: 'if .error == null then [.nodes[] | select(.ready == "True")] | length else null end'
detect: {paths: [/etc/rancher/k3s/k3s.yaml, /etc/kubernetes/admin.conf]}
