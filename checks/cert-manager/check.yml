title: cert-manager certificates
about: >
  Finds certificates that are not ready, expire soon or are late to be renewed, and issuers that cannot issue. Runs
  kubectl the way the host allows: through k3s on a k3s server, with the admin.conf of kubeadm on a control plane node,
  else with a read-only kubeconfig in the home of opsdeck-check.
system: cert-manager
source: "cert-manager 1.21.1: pkg/apis/certmanager/v1, pkg/controller/certificates, pkg/util/pki/renewaltime.go"
list: 3
applies: {tags: [cert-manager]}
every: 15m
view: certs
params:
  certificate_warn: {type: number, unit: days, default: 14, help: warn this long before a certificate expires}
  certificate_crit: {type: number, unit: days, default: 3, help: critical this long before a certificate expires}
  certificate_grace: {type: number, unit: hours, default: 1, help: how long an issuance may take}
commands:
  k3s:
    argv: [/usr/local/bin/k3s, kubectl, get,
      "certificates.cert-manager.io,issuers.cert-manager.io,clusterissuers.cert-manager.io", -A, -o,
      json, --request-timeout=10s]
    sudo: true
    present: /etc/rancher/k3s/k3s.yaml
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  admin:
    argv: [/usr/bin/kubectl, --kubeconfig=/etc/kubernetes/admin.conf, get,
      "certificates.cert-manager.io,issuers.cert-manager.io,clusterissuers.cert-manager.io", -A, -o,
      json, --request-timeout=10s]
    sudo: true
    present: /etc/kubernetes/admin.conf
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
  kubectl:
    argv: [/usr/bin/kubectl, get,
      "certificates.cert-manager.io,issuers.cert-manager.io,clusterissuers.cert-manager.io", -A, -o,
      json, --request-timeout=10s]
    present: /usr/bin/kubectl
    optional: true
    exits: [0, 1]
    read: {type: json, empty: true}
    cap: 8M
    timeout: 20s
facts: |
  ([.k3s, .admin, .kubectl] | kubectl_list) as $list
  | {error: $list.error, grace: ($params.certificate_grace * 3600),
     certificates: [$list.items[]? | select(.kind == "Certificate")
       | (.status.conditions | condition("Ready")) as $ready
       | (.status.conditions | condition("Issuing")) as $issuing
       | (.status | {starts: (.notBefore | epoch), ends: (.notAfter | epoch)}) as $life
       | {name: "\(.metadata.namespace)/\(.metadata.name)", has_status: (.status != null),
          ready: $ready.status, reason: "\($ready.reason)\($ready.message | after_colon)",
          issuing_since: (if $issuing.status == "True" then $issuing.lastTransitionTime // .metadata.creationTimestamp | epoch
            else null end),
          warn: ($life | certificate_limit($params; "certificate_warn"; 1 / 4)),
          crit: ($life | certificate_limit($params; "certificate_crit"; 1 / 8)),
          failures: (.status.failedIssuanceAttempts // 0), created: (.metadata.creationTimestamp | epoch),
          end: $life.ends, renewal: (.status.renewalTime | epoch), issuer: .spec.issuerRef.name}],
     issuers: [$list.items[]? | select(.kind != "Certificate")
       | (.status.conditions | condition("Ready")) as $ready
       | {name: (if .kind == "Issuer" then "issuer \(.metadata.namespace)/\(.metadata.name)"
                 else "cluster issuer \(.metadata.name)" end),
          ready: $ready.status, reason: "\($ready.reason)\($ready.message | after_colon)"}]}
rules:
  - when: .error != null
    state: unknown
    say: '"kubectl could not list the certificates: \(.error)"'
  - when: .error == null and .certificates == [] and .issuers == []
    state: unknown
    say: '"cert-manager has no certificates and no issuers"'
items: |
  def ends_within($seconds): .end != null and .end - $now < $seconds;
  .grace as $grace
  | [(.certificates[] | {name, ends: .end, issuer} +
       if ends_within(0) then (crit("expired on \(.end | todate[:10])") | aged)
       elif .has_status | not then
         if $now - .created > $grace then warn("not processed yet: is cert-manager running?") else ok("new") end
       elif .ready == null then unknown("its status has no Ready condition")
       elif ends_within(.crit) then (crit("expires on \(.end | todate[:10])") | aged)
       elif .ready != "True" and .issuing_since and .failures == 0 and $now - .issuing_since <= $grace then
         ok(if .end then "being issued again" else "being issued for the first time" end)
       elif .ready != "True" then crit("not ready: \(.reason)")
       elif ends_within(.warn) then (warn("expires on \(.end | todate[:10])") | aged)
       elif .renewal != null and $now - .renewal > 86400 then
         (warn("renewal has been due since \(.renewal | todate[:10])") | aged)
       elif .failures > 0 then warn("renewal failed")
       else ok("ready, expires on \(.end | todate[:10])") end),
     (.issuers[] | {name} +
       if .ready == null then warn("not processed yet: is cert-manager running?")
       elif .ready != "True" then crit("cannot issue: \(.reason)")
       else ok("ready") end)]
ok: >
  "\(.certificates | length | count_text("certificate"; "certificates")) and
  \(.issuers | length | count_text("issuer"; "issuers")), all in order"
columns:
  - {name: ends, unit: deadline, position: 10, help: when the certificate expires}
  - {name: issuer, position: 20, help: who issued the certificate}
metrics:
  - {name: certificates, unit: count, value: '.certificates | length'}
  - {name: left, unit: seconds, value: '[.certificates[].end | select(. != null)] | min - $now'}
valid_until: |
  .grace as $grace
  | [.certificates[] | (.created, .issuing_since) + $grace + 1, (select(.end) | .end, .end - (.warn, .crit) + 1)]
  | next_time($now; 43200)
