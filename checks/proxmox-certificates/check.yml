title: Proxmox certificates
about: >
  When the certificates of this node's API and web interface expire. The node renews its own certificate and those from
  ACME, so one that is close to its end was not renewed.
system: Proxmox VE
source: "pve-manager 9.3.1: PVE/API2/Certificates.pm, PVE/CLI/pvenode.pm, bin/pveupdate; pve-common 9.2.15: src/PVE/Certificate.pm"
list: 2
roles: [system]
applies: {tags: [proxmox]}
every: 1h
view: certs
detect: {paths: [/usr/bin/pvesh]}
params:
  cert_warn_days: {type: number, unit: days, default: 20, help: warn this long before a certificate expires}
  cert_crit_days: {type: number, unit: days, default: 7, help: critical this long before a certificate expires}
commands:
  info:
    # Not pvesh: for the node "localhost" the API finds only the cluster's CA.
    argv: [/usr/bin/pvenode, cert, info, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    timeout: 30s
facts: |
  # "/C=US/O=Let's Encrypt/CN=R11": the common name, or else the organization.
  def issuer: split("/") | [("CN=", "O=") as $key | .[] | select(startswith($key)) | ltrimstr($key)] | first;
  # How long before its end the node renews a certificate, if that may be later than the warning. From ACME, it is
  # the last third of its life, or half of a very short one.
  def renewal: ((.ends - .begins)? // infinite) as $life
    | if .name == "pve-ssl.pem" then 14 * 86400
      elif .name == "pveproxy-ssl.pem" and $life < 70 * 86400 then [$life / if $life < 10 * 86400 then 2 else 3 end, 3 * 86400] | max | floor
      else null end;
  # The job that renews them runs once a day, so it gets two days.
  {certificates: [.info.value[] | {name: (.filename | split("/")[-1]), begins: .notbefore, ends: .notafter,
     issuer: (.issuer // "" | issuer)} | .overdue = (renewal | if . then . - 2 * 86400 else null end)],
   warn: ($params.cert_warn_days * 86400), crit: ($params.cert_crit_days * 86400)}
rules:
  - when: .certificates == []
    state: unknown
    say: '"the API lists no certificates"'
items: |
  . as $limits
  | [.certificates[] | (.ends - $now) as $left | "expires \(.ends | todate[0:10])" as $text
     | {name, ends, issuer} + if $left <= 0 then (crit("expired \(.ends | todate[0:10])") | aged)
       elif .overdue and $left >= .overdue and .begins <= $now then ok($text)
       elif $left < $limits.crit then (crit($text) | aged)
       elif $left < $limits.warn then (warn($text) | aged)
       elif .begins > $now + 3600 then warn("not valid before \(.begins | todate[0:10])")
       else ok($text) end]
ok: >
  "\(.certificates | length | count_text("certificate"; "certificates")), the first expires \([.certificates[].ends]
    | min | todate[0:10])"
columns:
  - {name: ends, unit: deadline, position: 10, help: when the certificate expires}
  - {name: issuer, position: 20, help: who issued the certificate}
metrics:
  - {name: left, unit: seconds, value: .certificates | by_name(.ends - $now)}
valid_until: '[(.warn, .crit, 0) as $before | .certificates[] | .ends - ($before, .overdue // 0) + 1] | next_time($now; 86400)'
