title: Kubernetes pods
about: >
  Finds pods that do not work: crash loops, images that cannot be pulled, missing secrets and config maps, failed init
  containers, pods killed for lack of memory, failed and evicted pods, and pods that have been pending, not ready or
  terminating for too long. Also finds deployments, stateful sets and daemon sets that lack pods, and rollouts that are
  stuck. Runs kubectl the way the host allows: through k3s on a k3s server, with the admin.conf of kubeadm on a control
  plane node, else with a read-only kubeconfig in the home of opsdeck-check.
system: Kubernetes, k3s
list: 3
applies: {tags: [kubernetes]}
every: 2m
verify: {within: 5m, stays: 30s}
params:
  pods_grace: {type: number, unit: minutes, default: 10,
    help: "how long a pod may be pending, not ready or terminating"}
  pods_ignore: {type: list, help: "pods and workloads to leave out, each NAMESPACE or NAMESPACE/START-OF-NAME"}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, get,
      "pods,deployments.apps,statefulsets.apps,daemonsets.apps", -A, -o, json, --request-timeout=15s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get,
      "pods,deployments.apps,statefulsets.apps,daemonsets.apps", -A, -o, json, --request-timeout=15s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  kubectl:
    argv: [/usr/bin/kubectl, get,
      "pods,deployments.apps,statefulsets.apps,daemonsets.apps", -A, -o, json, --request-timeout=15s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
facts: |
  # What a container waits for: a failure rather than its normal start.
  def waits: [.[] | select(.state.waiting != null)
      | {name, image, reason: (.state.waiting.reason | if . == "ImagePullBackOff" then "ErrImagePull" else . end)}]
    | sort_by(.reason | one_of(["ContainerCreating", "PodInitializing"])) | first;
  # The latest failure of a container, and whether the container is still down.
  def last_failure: [.[] | . as $container | .state, .lastState | .terminated | select((.exitCode // 0) != 0)
      | (.reason == "OOMKilled") as $out_of_memory
      | {text: ("\($container.name) exited with status \(.exitCode)"
           + if $out_of_memory then " (out of memory)" else "" end),
         out_of_memory: $out_of_memory, at: (.finishedAt | epoch), restarts: $container.restartCount,
         down: ($container.state.running == null and $container.state.terminated.exitCode != 0)}]
    | max_by(.at);
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | [$params.pods_ignore | list[] | if contains("/") then . else . + "/" end] as $ignored
  # The names of a workload's pods start with its own name and a dash.
  | [$list.items[]? | .name = "\(.metadata.namespace)/\(.metadata.name)"
     | (if .kind == "Pod" then .name else .name + "-" end) as $start
     | select(any($ignored[]; . as $beginning | $start | startswith($beginning)) | not)] as $objects
  | [$objects[] | select(.kind == "Pod") | .metadata as $metadata | .status as $status
     | ([$status.initContainerStatuses[]? | .name = "init container \(.name)"]
        + [$status.containerStatuses[]?]) as $containers
     | ($status.conditions | condition("Ready")) as $ready
     | {name, phase: $status.phase, reason: $status.reason,
        owner: ("\($metadata.namespace)/\($metadata.ownerReferences[0].name)"
          | rtrimstr("-\($metadata.labels["pod-template-hash"])")),
        job: any($metadata.ownerReferences[]?; .kind == "Job"),
        scheduled: ($status.conditions | condition("PodScheduled")),
        created: ($metadata.creationTimestamp | epoch), deleted: ($metadata.deletionTimestamp | epoch),
        ready: ($ready.status == "True"), ready_since: ($ready.lastTransitionTime | epoch),
        unready: [$status.containerStatuses[]? | select(.ready | not) | .name],
        restarts: ([$containers[].restartCount] | add),
        waiting: ($containers | waits), failure: ($containers | last_failure)}] as $pods
  | [$objects[] | select(.kind != "Pod" and .metadata.deletionTimestamp == null)
     | .name as $name | .status.conditions as $conditions | (.metadata.creationTimestamp | epoch) as $created
     | {name: "\($name) (\(.kind))", wanted: (.spec.replicas // .status.desiredNumberScheduled // 0),
        available: (.status.availableReplicas // .status.numberAvailable // 0),
        refused: ($conditions | condition("ReplicaFailure") | .status == "True"),
        stuck: ($conditions | condition("Progressing") | .status == "False")}
     | select(.wanted > 0 and (.available < .wanted or .refused or .stuck))
     # Only a deployment says since when it is unavailable. Otherwise, take the last change of a pod.
     | .since = (($conditions | condition("Available") | select(.status == "False") | .lastTransitionTime | epoch)
         // ([$created, ($pods[] | select(.owner == $name) | .created, .deleted, .ready_since)] | max))] as $workloads
  | {workloads: $workloads,
     error: $list.error, grace: ($params.pods_grace * 60), pods: ($pods | length),
     ready: ([$pods[] | select(.ready)] | length), restarts: ([$pods[].restarts] | add),
     suspects: [$pods[] | select(.phase != "Succeeded")
                | select(.ready and .deleted == null and .failure == null | not)]}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the pods: \(.error)"'
  - when: .error == null and .pods == 0 and .workloads == []
    state: unknown
    say: '"found no pods: may this user list them?"'
items: |
  .grace as $grace | "more than \($grace / 60) minutes" as $long
  | [.workloads[] | "\(.available) of \(.wanted | count_text("pod"; "pods")) available" as $count
     | {name, state: (if .available == 0 then "crit" else "warn" end),
        text: (if .refused then "\($count), and the cluster refuses to create more"
          elif .stuck then "\($count), and the rollout is stuck"
          elif $now - .since > $grace then $count else empty end)}]
  + [.suspects[] | {name} +
      if .deleted != null then
        if $now - .deleted > $grace then warn("still terminating after \($grace / 60) minutes") else empty end
      elif .phase == "Failed" then
        if .job or (.reason | one_of(["Evicted", "NodeShutdown", "Terminated"]))
        then warn("failed\(.reason // .failure.text | after_colon)")
        else crit("failed\(.reason // .failure.text | after_colon)") end
      elif .phase == "Unknown" then crit("state unknown: its node stopped reporting")
      elif .waiting.reason // "" | contains("Image") then
        crit("\(.waiting.name): cannot pull image \(.waiting.image) (\(.waiting.reason))")
      elif .waiting.reason | one_of([null, "ContainerCreating", "PodInitializing", "CrashLoopBackOff"]) | not then
        crit("\(.waiting.name): \(.waiting.reason)")
      elif .failure.down or (.failure.restarts >= 3 and $now - .failure.at < 600) then
        crit((if .failure.restarts > 0 then "crash loop: " else "" end) + .failure.text)
      elif .waiting.reason == "CrashLoopBackOff" then crit("crash loop: \(.waiting.name)")
      elif .phase == "Pending" and $now - .created <= $grace then empty
      elif .scheduled.status == "False" then crit("cannot be scheduled\(.scheduled.message | after_colon)")
      elif .phase == "Pending" then crit("pending for \($long)\(.waiting.reason | after_colon)")
      elif $now - (.failure.at // 0) < 3600 and (.failure.restarts >= 3 or .failure.out_of_memory) then
        warn("restarted within the last hour: \(.failure.text)")
      elif .ready or $now - (.ready_since // 0) <= $grace then empty
      else warn("running, but not ready for \($long): \(.unready | join(", "))") end]
ok: '"\(.pods | count_text("pod"; "pods")), none crashing, stuck or failed"'
metrics:
  - {name: pods, unit: count, value: .pods}
  - {name: ready, unit: count, value: .ready}
  - {name: restarts, unit: count, value: .restarts}
valid_until: >
  [(.workloads[].since, (.suspects[] | .deleted, .created, .ready_since)) + .grace + 1,
  .suspects[].failure.at + (600, 3600)]
  | next_time($now; 86400)
detect: {paths: [/etc/rancher/k3s/k3s.yaml, /etc/kubernetes/admin.conf]}
