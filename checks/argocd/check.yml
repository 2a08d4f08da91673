title: Argo CD applications
about: >
  Finds applications that are degraded, missing or out of sync with git, that Argo CD cannot compare with git, or whose
  last sync failed. Runs kubectl the way the host allows: through k3s on a k3s server, with the admin.conf of kubeadm on
  a control plane node, else with a read-only kubeconfig in the home of opsdeck-check.
system: Argo CD
source: "argo-cd 3.5.1: pkg/apis/application/v1alpha1/types.go, controller/health.go"
list: 3
applies: {tags: [argocd]}
every: 2m
params:
  argocd_outofsync: {type: list, help: applications that may be out of sync}
  argocd_suspended: {type: list, help: applications that may be suspended}
  argocd_grace: {type: number, unit: minutes, default: 30, help: how long an application may be syncing or progressing}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, get, applications.argoproj.io, -A, -o, json,
      --request-timeout=15s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get, applications.argoproj.io,
      -A, -o, json, --request-timeout=15s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  kubectl:
    argv: [/usr/bin/kubectl, get, applications.argoproj.io, -A, -o, json, --request-timeout=15s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
facts: |
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | {error: $list.error, grace: ($params.argocd_grace * 60),
     apps: [$list.items[]? | .status.health as $health | .status.operationState as $operation
       | {name: .metadata.name, sync: .status.sync.status, health: $health.status, message: $health.message,
          operation: $operation.phase, result: $operation.message,
          syncing_since: (if $operation.phase | IN("Running", "Terminating") then $operation.startedAt | epoch else null end),
          changed: ([$health.lastTransitionTime, $operation.finishedAt | epoch] | max),
          errors: [.status.conditions[]? | select(.type | endswith("Error")) | .type + (.message | after_colon)],
          warnings: [.status.conditions[]? | select(.type | endswith("Warning")) | .type]}]}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the applications: \(.error)"'
  - when: .error == null and .apps == []
    state: unknown
    say: '"Argo CD has no applications"'
items: |
  .grace as $grace
  | [.apps[] | {name} +
      if .health == "Degraded" then crit("degraded\(.message | after_colon)")
      elif .syncing_since and $now - .syncing_since <= $grace and .errors == [] then ok("being synced")
      elif .health == "Missing" then crit("missing from the cluster")
      elif .errors != [] then crit(.errors | join("; "))
      elif .operation == "Failed" or .operation == "Error" then crit("last sync failed\(.result | after_colon)")
      elif .syncing_since then warn("syncing for more than \($grace / 60) minutes\(.result | after_colon)")
      elif .health == null and .sync == null then warn("not processed yet: is the application controller running?")
      elif .health == "Unknown" or .health == null then warn("health unknown\(.message | after_colon)")
      elif .sync == "Unknown" or .sync == null then warn("Argo CD cannot compare it with git")
      elif .health == "Progressing" and $now - (.changed // 0) > $grace then
        warn("progressing for more than \($grace / 60) minutes\(.message | after_colon)")
      elif .sync == "OutOfSync" and (.name | one_of($params.argocd_outofsync) | not) then
        warn("out of sync with git")
      elif .health == "Suspended" and (.name | one_of($params.argocd_suspended) | not) then warn("suspended")
      elif .warnings != [] then warn(.warnings | join(", "))
      elif .sync == "OutOfSync" then ok("\(.health | ascii_downcase), out of sync (allowed)")
      else ok("\(.health | ascii_downcase), synced") end]
ok: >
  "\(.apps | length | count_text("application"; "applications")) healthy and in sync"
  + if any(.apps[]; .syncing_since) then ", or being synced" else "" end
metrics:
  - {name: applications, unit: count, value: '.apps | length'}
  - {name: healthy, unit: count, value: '[.apps[] | select(.health == "Healthy")] | length'}
valid_until: '[(.apps[] | .changed, .syncing_since) + .grace + 1] | next_time($now; 86400)'
