title: Kubernetes ingress
about: >
  Finds ingresses that do not work: those without an address, with an ingress class that does not exist, or with a
  service that is missing, lacks the port or has no ready endpoints. Runs kubectl the way the host allows: through k3s
  on a k3s server, with the admin.conf of kubeadm on a control plane node, else with a read-only kubeconfig in the home of
  opsdeck-check.
system: Kubernetes Ingress
list: 3
applies: {tags: [ingress]}
every: 5m
params:
  ingress_ignore: {type: list, help: "ingresses to leave out, each NAMESPACE/NAME"}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, get,
      "ingresses.networking.k8s.io,ingressclasses.networking.k8s.io,services,endpointslices.discovery.k8s.io",
      -A, -o, json, --request-timeout=15s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get,
      "ingresses.networking.k8s.io,ingressclasses.networking.k8s.io,services,endpointslices.discovery.k8s.io",
      -A, -o, json, --request-timeout=15s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
  kubectl:
    argv: [/usr/bin/kubectl, get,
      "ingresses.networking.k8s.io,ingressclasses.networking.k8s.io,services,endpointslices.discovery.k8s.io",
      -A, -o, json, --request-timeout=15s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 30s
facts: |
  def of_kind($kind): .items[]? | select(.kind == $kind);
  def full_name: "\(.metadata.namespace)/\(.metadata.name)";
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | ([$list | of_kind("Service") | {key: full_name, value: .spec}] | from_entries) as $services
  | [$list | of_kind("EndpointSlice") | select(any(.endpoints[]?; .conditions.ready != false))
     | "\(.metadata.namespace)/\(.metadata.labels["kubernetes.io/service-name"])"] as $ready_services
  # What is wrong with a backend, the name and port of a service.
  | def fault($namespace): "\($namespace)/\(.name)" as $service | (.port.number // .port.name) as $port
      | if $services[$service] == null then "service \(.name) does not exist"
        # An external name need not list its ports, unless the ingress refers to one by name.
        elif $services[$service].type == "ExternalName" and .port.number != null then empty
        elif any($services[$service].ports[]?; .port == $port or .name == $port) | not then
          "service \(.name) has no port \($port)"
        elif $services[$service].type == "ExternalName" or ($service | one_of($ready_services)) then empty
        else "service \(.name) has no ready endpoints" end;
  {error: $list.error, classes: [$list | of_kind("IngressClass") | .metadata.name],
   default_class: any($list | of_kind("IngressClass");
     .metadata.annotations["ingressclass.kubernetes.io/is-default-class"] == "true"),
   ingresses: [$list | of_kind("Ingress") | select(full_name | one_of($params.ingress_ignore) | not)
     | .metadata.namespace as $namespace
     | {name: full_name, class: .spec.ingressClassName, old_class: .metadata.annotations["kubernetes.io/ingress.class"],
        hosts: ([.spec.rules[]? | .host // "*"] | unique),
        addresses: [.status.loadBalancer.ingress[]? | .ip // .hostname],
        faults: ([.spec.defaultBackend, .spec.rules[]?.http.paths[]?.backend | .service | select(. != null)
                  | fault($namespace)] | unique)}]}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the ingresses: \(.error)"'
  - when: .error == null and .ingresses == []
    state: unknown
    say: '"the cluster has no ingresses"'
items: |
  .classes as $classes | .default_class as $default
  | [.ingresses[] | {name} +
      if .class != null and (.class | one_of($classes) | not) then crit("ingress class \(.class) does not exist")
      elif .faults != [] then crit(.faults | join(", "))
      elif .addresses != [] then ok("\(.hosts | join(", ")) at \(.addresses | join(", "))")
      elif .class == null and .old_class == null and ($default | not) then
        warn("has no ingress class, and there is no default class: no controller serves it")
      else warn("no controller has given it an address") end]
ok: '"\(.ingresses | length | count_text("ingress"; "ingresses")), all with an address and ready endpoints"'
metrics:
  - {name: ingresses, unit: count, value: '.ingresses | length'}
