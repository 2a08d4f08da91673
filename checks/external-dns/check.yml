title: external-dns
about: >
  Checks that external-dns runs and keeps updating the DNS provider. It looks at the deployment with the label
  app.kubernetes.io/name=external-dns and reads its metrics through the API server. Runs kubectl the way the host
  allows: through k3s on a k3s server, with the admin.conf of kubeadm on a control plane node, else with a read-only kubeconfig
  in the home of opsdeck-check.
system: external-dns
source: "external-dns 0.22.0: controller, charts/external-dns/templates"
list: 3
applies: {tags: [external-dns]}
every: 5m
fail_after: 2
params:
  external_dns_namespace: {type: text, default: external-dns, help: the namespace in which it runs}
  external_dns_service: {type: text, default: "external-dns:7979", help: the service and port of its metrics}
  external_dns_late: {type: number, unit: minutes, default: 30, help: how much time may pass between syncs}
commands:
  deployment_k3s:
    argv: [/usr/local/bin/k3s, kubectl, get, deployments.apps, -A, -l,
      app.kubernetes.io/name=external-dns, -o, json, --request-timeout=10s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 1M
    timeout: 20s
  deployment_admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get, deployments.apps, -A, -l,
      app.kubernetes.io/name=external-dns, -o, json, --request-timeout=10s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 1M
    timeout: 20s
  deployment_kubectl:
    argv: [/usr/bin/kubectl, get, deployments.apps, -A, -l, app.kubernetes.io/name=external-dns, -o,
      json, --request-timeout=10s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 1M
    timeout: 20s
  metrics_k3s:
    argv: [/usr/local/bin/k3s, kubectl, get,
      "--raw=/api/v1/namespaces/{external_dns_namespace}/services/\
        {external_dns_service}/proxy/metrics",
      --request-timeout=10s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: openmetrics, empty: true}
    cap: 1M
    timeout: 20s
  metrics_admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get,
      "--raw=/api/v1/namespaces/{external_dns_namespace}/services/\
        {external_dns_service}/proxy/metrics",
      --request-timeout=10s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: openmetrics, empty: true}
    cap: 1M
    timeout: 20s
  metrics_kubectl:
    argv: [/usr/bin/kubectl, get,
      "--raw=/api/v1/namespaces/{external_dns_namespace}/services/\
        {external_dns_service}/proxy/metrics",
      --request-timeout=10s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: openmetrics, empty: true}
    cap: 1M
    timeout: 20s
facts: |
  ([.deployment_k3s, .deployment_admin, .deployment_kubectl] | kubectl_list) as $list
  | ([.metrics_k3s, .metrics_admin, .metrics_kubectl] | first_run) as $answer
  | ([$answer.value[]? | {key: .name, value}] | from_entries) as $metrics
  | {error: $list.error,
     deployments: [$list.items[]? | {name: "\(.metadata.namespace)/\(.metadata.name)", wanted: .spec.replicas,
       available: (.status.availableReplicas // 0)}],
     metrics_error: (if $answer.exit == 1 then $answer | last_error else "they are not those of external-dns" end),
     synced: $metrics.external_dns_controller_last_sync_timestamp_seconds,
     soft_errors: $metrics.external_dns_controller_consecutive_soft_errors,
     errors: ($metrics.external_dns_registry_errors_total + $metrics.external_dns_source_errors_total),
     endpoints: $metrics.external_dns_registry_endpoints_total,
     late: ($params.external_dns_late * 60)}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the deployment: \(.error)"'
  - when: .error == null and .deployments == []
    state: unknown
    say: '"no deployment has the label app.kubernetes.io/name=external-dns"'
  - when: .synced == null and any(.deployments[]; .available > 0)
    state: unknown
    say: >
      "could not read its metrics: \(.metrics_error);
      check the params external_dns_namespace and external_dns_service"
  - when: .synced == 0
    state: crit
    say: '"never synced with the DNS provider"'
  - when: .synced > 0 and $now - .synced > .late
    state: crit
    say: '"no sync with the DNS provider since \(.synced | todate)"'
  - when: .soft_errors >= 3
    state: warn
    say: '"several syncs in a row failed: see its log"'
items: |
  [.deployments[] | {name} +
    if .wanted == 0 then warn("scaled to 0")
    elif .available < .wanted then crit("\(.available) of \(.wanted) pods available")
    else ok("available") end]
ok: '"running, synced within the last \(.late / 60) minutes"'
metrics:
  - {name: endpoints, unit: count, value: .endpoints}
  - {name: errors, unit: count, value: .errors}
valid_until: '[.synced + .late + 1] | next_time($now; 3600)'
