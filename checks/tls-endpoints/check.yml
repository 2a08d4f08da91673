title: TLS endpoints
about: >
  For certificates that the check services does not cover: those of mail and other protocols, with or without STARTTLS, and
  those that must come from your own CA. Connects from the bastion, and checks the expiry date, the issuer and the name.
system: TLS certificates (endpoints)
list: 1
applies: {tags: [tls-endpoints, tls]}
from: bastion
every: 15m
view: certs
params:
  tls_endpoints:
    type: list
    required: true
    unless: [tls_files, tls_root_files]
    help: the names of the servers to connect to
    keys:
      port: {type: integer, default: 443, help: the server's port}
      host: {type: text, default: "", help: "where to connect, if not to the name; self is the host's address"}
      servername: {type: text, default: "", help: "the name to ask for, if not the host"}
      starttls: {type: text, default: "", help: "smtp, imap, pop3, ftp, ldap, lmtp, sieve, xmpp, postgres or mysql"}
      ca: {type: text, default: "", help: a file with the CA certificates to trust}
      chain: {type: bool, help: false if any issuer will do}
  tls_warn_days: {type: number, unit: days, default: 30,
    help: warn this long before a certificate expires; the default is limited to a quarter of its life}
  tls_crit_days: {type: number, unit: days, default: 7,
    help: critical this long before a certificate expires; the default is limited to an eighth of its life}
commands:
  endpoints:
    each: tls_endpoints
    script: endpoint.sh
    argv: ["{each.host}", "{each}", "{each.port}", "{each.servername}", "{each.starttls}", "{each.ca}", "{address|127.0.0.1}"]
    exits: [0, 1]
    timeout: 20s
    read: lines
facts: |
  def value($key): map(select(startswith("\($key)=")) | ltrimstr("\($key)=")) | last;
  # Why there is no certificate: the first of these messages in the output.
  def failure: join("\n") as $output | [["Connection refused", "connection refused"],
      ["Name or service not known", "host name cannot be resolved"],
      ["No address associated", "host name cannot be resolved"],
      ["Temporary failure in name resolution", "host name cannot be resolved"],
      ["errno=110", "connection timed out"], ["errno=113", "host unreachable"], ["errno=101", "host unreachable"],
      ["wrong version number", "does not speak TLS"], ["packet length too long", "does not speak TLS"],
      ["find STARTTLS", "no STARTTLS offered"], ["unexpected eof", "the server closed the connection"],
      ["errno=104", "the server closed the connection"]] | map(select(.[0] as $words | $output | contains($words))[1]);
  # "CN=R11,O=Let's Encrypt,C=US": the common name, or else the organization.
  def issuer: [("CN", "O") as $key | capture("(^|[,+]) ?\($key) ?= ?(?<name>([\\\\].|[^,+])+)").name]
    | first | if . then gsub("[\\\\](?<c>[,+])"; .c) else . end;
  def alert: map(split(":")[] | select(contains(" alert ")) | "the server refused: \(.)");
  # "Verify return code: 62 (hostname mismatch)"
  def verdict: map(select(startswith("Verify return code:"))) | last // "" | words
    | {code: (.[3] | num), text: (.[4:] | join(" ") | ltrimstr("(") | rtrimstr(")"))};
  {endpoints: [.endpoints.each[]? | select(.status == "ran") | (.value | map(trim)) as $lines
     | {name, trust: (.item | type == "object" and .chain == false | not), starts: ($lines | value("notBefore") | ctime),
        ends: ($lines | value("notAfter") | ctime), issuer: ($lines | value("issuer") // "" | issuer),
        cn: ($lines | value("subject") // "" | split("CN=")[1] // "another name" | split(",")[0]),
        chain: ($lines | map(select(startswith("v:NotBefore")) | split("NotAfter: ")[1] | ctime) | .[1:]),
        failure: ($lines | failure + alert | first), verdict: ($lines | verdict),
        errors: ($lines | map(select(startswith("verify error:num=")) | split("=")[1] | split(":")[0] | num))}
     | .warn = certificate_limit($params; "tls_warn_days"; 1 / 4)
     | .crit = certificate_limit($params; "tls_crit_days"; 1 / 8)]}
items: |
  # Error codes of openssl-verification-options(1), in the order in which they matter.
  def problem: .errors as $errors | [[62, "certificate is for \(.cn), not for this name"],
      [64, "certificate is for \(.cn), not for this address"], [10, "a CA certificate has expired"],
      [9, "certificate is not valid yet"]] + (if .trust | not then [] else [[18, "self-signed certificate"],
      [19, "root certificate not trusted"]] + ([20, 21, 2] | map([.,
        "issuer not trusted: the server sends no intermediate certificate, or its root is unknown"])) end)
    | map(select(.[0] | one_of($errors))[1]) | first;
  [.endpoints[] | . as $at | (.ends // 0 | todate[:10]) as $date | {name, ends, issuer}
     + if .ends == null then crit(.failure // "the server sent no certificate")
     elif .ends <= $now then (crit("certificate expired on \($date)") | aged)
     elif problem then crit(problem)
     elif .verdict.code == null then unknown("openssl did not verify the certificate")
     elif .verdict.code | one_of([0, 2, 18, 19, 20, 21]) | not then crit("certificate rejected: \(.verdict.text)")
     elif .ends - $now < .crit then (crit("certificate expires on \($date)") | aged)
     elif any(.chain[]; . - $now < $at.crit) then
       (crit("a CA certificate expires on \(.chain | min | todate[:10])") | aged)
     elif .ends - $now < .warn then (warn("certificate expires on \($date)") | aged)
     else ok("\(.cn), until \($date)") end]
ok: >
  (.endpoints | min_by(.ends)) as $first
  | "\(.endpoints | length | count_text("endpoint"; "endpoints"))\(if all(.endpoints[]; .trust) then " trusted" else "" end),
  the first expires on \($first.ends | todate[:10]) (\($first.name))"
columns:
  - {name: ends, unit: deadline, position: 10, help: when the certificate expires}
  - {name: issuer, position: 20, help: who issued the certificate}
metrics:
  - {name: left, unit: seconds, value: .endpoints | by_name(.ends - $now)}
valid_until: >
  [.endpoints[] | . as $at | .chain[], .ends | values | ., . - $at.crit + 1, . - $at.warn + 1]
  | next_time($now; 86400)
