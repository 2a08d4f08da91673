title: Services
about: >
  Finds what the host serves, and tests whether it answers: listening sockets, the ports of containers, and the sites of
  nginx, Apache, Caddy and Traefik. HTTP, TLS, DNS, PostgreSQL and Redis are probed without credentials, on the host and from the bastion. FTP,
  mail and MySQL servers must greet a client on the host. Other services get no traffic, and only have to listen.
  refs/HOST/services says which services there are, and who can reach them.
  It also warns before the certificate of a site expires.
system: Sites and listening sockets
list: 1
applies: {tags: [linux]}
every: 60s
verify: {within: 60s, stays: 2s}
params:
  urls:
    type: list
    default: []
    pattern: ' *https?://[A-Za-z0-9_][A-Za-z0-9_.-]*(:[1-9][0-9]{0,4})?(/[A-Za-z0-9_./~%+=&?:,;@!-]*)?([[:space:]].*)?'
    help: more URLs to probe, like https://example.org/health, without a password; after a blank, each can have a text that the page must contain
  pages:
    type: list
    default: []
    pattern: '[^[:space:]]+( /[A-Za-z0-9_./~%+=&?:,;@!-]*)*'
    help: more pages to compare before and after a change; each entry has a service and its paths, like "https://example.org/ /news /about"
  tls_warn_days: {type: number, unit: days, default: 30,
    help: warn this long before a certificate expires; the default is limited to a quarter of its life}
  tls_crit_days: {type: number, unit: days, default: 7,
    help: critical this long before a certificate expires; the default is limited to an eighth of its life}
commands:
  listeners:
    argv: [/usr/local/lib/opsdeck/opsdeck-query, listeners]
    sudo: true
    read: lines
  host:
    script: [on_demand.pl, probe.pl, sockets.pl, sites.pl, flat_settings.pl, traefik.pl, containers.pl, trials.pl, greetings.pl,
      pages.pl, links.pl, host.pl]
    argv: ["{urls}", "pages:", "{pages}"]
    input: [reference]
    present: /usr/bin/perl
    timeout: 20s
    cap: 384K
    read: {type: json-lines, empty: true}
  bastion:
    from: bastion
    script: [probe.pl, bastion.pl]
    argv: ["{address|-}", "{urls}"]
    input: [reference, host]
    timeout: 20s
    read: {type: json-lines, empty: true}
logs: ["journal {unit}", "container-log {container}"]
facts: |
  def index_by(key): map({key: key, value: .}) | from_entries;
  def flaws: .flaws // "" | split(",");
  def has_failed: .result | IN(null, "answered") | not;
  def is_left_to_bastion: .url != null and .result == null;
  def is_site: .name | contains("://");
  # A socket is still the same service if another unit or container has taken over its port.
  def identity: if is_site or (.name | endswith("/inside")) then .name else .name | split(":")[1:] | join(":") end;
  def explain: {"wrong-name": "the certificate is for another name", untrusted: "the certificate is not trusted",
    "bad-redirect": "it redirects in a loop or to a port without this site", "no-recursion": "it does not resolve example.com",
    empty: "the page is empty", listing: "it shows a directory listing", "php-source": "it shows the source of a PHP script",
    "default-page": "it shows the web server's default page", "missing-asset": "its first script or style sheet does not load",
    "no-records": "it does not resolve the names in its configuration", "no-greeting": "it does not greet a client",
    refused: "it refuses the probe", "not-http": "it does not speak HTTP", unused: "nothing listens there in the container"}[.];
  def describe: [.text, ([flaws[] | explain | values] | select(. != []) | join(", and "))] | map(values) | join(", but ");

  # A line of the reference is NAME NORMAL REACH [KEY=VALUE...]; see runbooks/services.md.
  def parse_line: words as $words | {line: ., name: $words[0], normal: ($words[1] // "open"), reach: $words[2]}
    + ([$words[3:][] | split("=") | {key: (.[0] // ""), value: .[1]}] | from_entries | {unit, container, upstream});
  def format_line: [.name, .normal, .reach, (("unit", "container", "project", "upstream") as $key | "\($key)=\(.[$key] | values)")]
    | join(" ");

  # True if the bastion gets an answer that is no worse than the one on the host.
  def is_reachable($remote): $remote != null and $remote.result != "unreachable"
    and (.result != "answered" or ($remote.result == "answered" and ($remote | flaws) - flaws - ["untrusted"] == []));

  def judge($remote; $known):
    is_reachable($remote) as $reachable
    | (if $reachable and (has_failed | not) and (.result == null or $remote.connect_only == null) then $remote else . end) as $probe
    | ($probe | flaws) as $flaws
    | ($probe | describe) as $text
    | (($probe | has_failed) or .fault != null) as $broken
    | .indirect = $probe.indirect | .answer = $probe.text
    # A latency marks a service as probed. A server that rejects the request itself says nothing about its application.
    | .ms = (if any($flaws[]; IN("400", "405", "501")) then null else $probe.ms | num end)
    | .reach = (if $broken and $known then $known.reach elif .scope == null then "loopback"
        elif $reachable or ($remote == null and $known.reach == "reachable" and (is_left_to_bastion | not)) then "reachable"
        else "network" end)
    # An error never becomes the normal answer.
    | .normal = (if $broken or $probe.result == null then $known.normal // "open"
        elif $flaws != [] then $flaws | join(",") elif .greeting then "open" else "ok" end)
    | . + if $broken then {$broken} + crit([$probe.text, .fault] | map(values) | join("; "))
      elif $known and (.greeting or ($known.normal | IN("open", "unused") | not)) and $flaws - ($known.normal | split(",")) != [] then crit($text)
      elif $known and $known.reach != "loopback" and .reach == "loopback" then crit("listens only on loopback now")
      elif $known.reach == "reachable" and $remote == null and is_left_to_bastion then unknown("the bastion has not probed it")
      elif $known.reach == "reachable" and .reach != "reachable" then crit("from the bastion: \($remote | describe)")
      elif $probe.result == null then ok("listens; not probed")
      else ok($text) end;

  def trouble: {exited: "has stopped", paused: "is frozen", restarting: "keeps restarting"}[.state // ""];
  def is_container: . != null and (endswith(".service") | not);

  # Follow a service from its proxy to its container, and on to what that needs. Return {at, why} for the first broken link.
  def first_broken($inner; $containers):
    (.backend // .container) as $name | $containers[$name // ""] as $own
    # What it needs may fail for the lack of something else.
    | ([limit(5; $own | recurse([.needs // "" | words[] | $containers[.] | select(trouble)][0]; . != null))][1:]
       | map(select(.container_name != $name)) | last) as $needed
    | ($needed | "\(if .database then "its database \(.container_name)" else "\(.container_name), which it needs," end) \(trouble)") as $lack
    | if $containers[.proxy // ""] | trouble then {at: .proxy, why: "its proxy \(.proxy) \($containers[.proxy] | trouble)"}
      elif $needed and ($own.state | IN("exited", "restarting")) then
        {at: $needed.container_name, is_needed: true, why: "\($lack), and its container \($name) \($own | trouble)"}
      elif $own | trouble then {at: $name, why: "its container \($name) \($own | trouble)"}
      elif .has_left and $own then {at: $name, why: "its container \($name) has left the proxy's network"}
      elif .has_left then {at: .proxy, why: "its container \($name) is gone", is_orphan: true}
      elif .is_stopped then {at: $name, why: (if .fault then null else "\($name) does not listen" end)}
      elif $own and .proxy and $inner.state == "ok" and (.answer | IN("HTTP 502", "HTTP 504") or startswith("no answer")) then
        {at: .proxy, why: "its container \($name) answers, but \(.proxy) does not reach it, and may have its old address"}
      elif $needed and $inner.state != "ok" then {at: $needed.container_name, is_needed: true, why: "its container \($name) is up, and \($lack)"}
      elif .upstream and .backend == null and (.answer | IN("HTTP 502", "HTTP 504")) then
        {at: $name, why: (if .fault then null else "its upstream \(.upstream) fails" end), is_elsewhere: true}
      elif $inner.state == "crit" then {at: $name, why: "\(if $own then "its container " else "" end)\($name): \($inner.text)"}
      else {at: $name} end;

  # What a stopped link no longer tells comes from the last run.
  def recall_links($last): (($last.upstream // .upstream) == .upstream and .upstream != null) as $is_same
    | .proxy //= ((select(.is_gone) | $last.proxy) // null)
    | .was_for = (if .is_gone then $last.backend // $last.was_for else null end)
    | .has_left = ($is_same and $last.connected != null and .connected == null and .is_gone == null)
    | .connected //= ((select($is_same and (.state != "ok" or .indirect)) | $last.connected) // null)
    | .backend //= ((select($is_same and .is_gone == null) | $last.backend) // null)
    | .is_stopped = (.fault != null and .backend != null and (.backend | is_container | not))
    | if .scripts != "-" then . else .scripts = $last.scripts
        | if .broken and .scripts and .backend == null then .backend = .scripts | .is_stopped = true else . end end;

  # An answer that the proxy or its login may have given proves nothing, so the program behind it decides.
  def diagnose($inner; $containers): first_broken($inner; $containers) as $link
    | (.upstream != null and .state == "ok" and .indirect != null) as $is_unproven
    | if $is_unproven and .indirect == "login" and ($link.why != null and ($inner.state != null or .has_left or $link.at == .backend))
      then .broken = true | . + crit("only its login answers") else . end
    | if .state == "crit" then .at = $link.at | . + ($link | {is_orphan, is_needed, is_elsewhere}) | .text = ([.text, $link.why] | join_nonempty("; "))
        | .is_stopped = (.is_stopped or $containers[.at // ""].state == "exited")
      elif $is_unproven | not then .
      elif .indirect == "tls" then .ms = null
      elif $inner.ms == null then .ms = null | .text += "; that may be a login in front, so the application is not tested"
      elif $inner.answer != .answer then .text += "; \(.backend) answers too, but the route behind a login is not tested"
      else . end;

  # A proxy may keep the site of a retired application. nginx then fails at its next start.
  def excuse($retired): (.backend // .was_for) as $name
    | if .state == "crit" and $retired[$name // ""] then del(.broken, .at, .is_needed) + {is_orphan: true}
        + suggestion("\($name) was stopped by \($retired[$name])\(if .is_gone then "" else "; remove this site before its proxy restarts" end)")
      else . end;

  # All paths of a site have the same certificate.
  def certificate_name: "certificate of \(.name | ltrimstr("https://") | split("/")[0])";
  def certificate: {name: certificate_name, issuer, starts: (.starts | ctime), ends: (.ends | ctime)} | select(.ends)
    | .warn_from = .ends - certificate_limit($params; "tls_warn_days"; 1 / 4)
    | .crit_from = .ends - certificate_limit($params; "tls_crit_days"; 1 / 8);

  # Each cell of the bar stands for two hours. The last state holds until the next probe, unless that is over two cells later.
  def next_bar($last; $steps):
    (if $steps > 3 or $last.bar == null then "·" elif $last.state == "crit" then "x" else "■" end) as $between
    | (($last.bar // "") + ([range(1; [$steps, 12] | min) | $between] | join("")) + (if $steps > 0 then "·" else "" end)) as $bar
    | ("············" + $bar)[-12:-1] + (if .state == "crit" or ($bar | endswith("x")) then "x" else "■" end);
  # Ignore small changes of the latency, or each run would have to be stored.
  def steady($before): if . and $before and (. - $before | fabs) <= 10 + $before / 4 then $before else . end;

  ($now / 7200 | floor) as $period
  | (.host.status == "ran" and .listeners.status == "ran") as $has_run
  | any(.host.value | list[]; .incomplete) as $incomplete
  | [.reference | list[] | select(.except | not) | .entry | parse_line] as $reference
  | ($reference | index_by(identity) + index_by(.name)) as $known
  | ($previous.services | list | index_by(.name)) as $before
  | [.bastion.value | list[] | select(.name)] as $from_bastion | ($from_bastion | index_by(.name)) as $remote
  | [select($has_run) | .host.value | list[] | select(.name)] as $live
  # Two programs can have the same port on different addresses, so only a new service can stand in for another.
  | ($live | index_by(.name) + (map(select($known[.name] == null)) | index_by(identity))) as $present
  | def is_live: $present[.name] // $present[identity] | . != null;
    [.host.value | list[] | select(.skipped)] as $skipped
  # An upstream that no site uses any more has moved, which is drift but no failure.
  | ([$reference[] | select(is_live) | .upstream // "" | split(",")[]] - [$live[].upstream // "" | split(",")[]]) as $moved
  # So has a published port, if its container has a new one that answers.
  | [$live[] | select(.published and .result == "answered" and .flaws == null and $known[.name] == null) | .container] as $republished
  | def has_moved: ("localhost:\(identity)" | IN($moved[])) or ((.name | contains("/") | not) and (.container | IN($republished[])));
    ([.host.value | list[] | select(.container_name)] | index_by(.container_name)) as $states
  | . as $input
  | [($live[] | judge($remote[.name]; $known[.name] // $known[identity]) | .line = (if .unlisted then null else format_line end)),
     ($from_bastion[] | select(.external and ($known[.name] // $present[.name]) == null) | judge(null; {normal: "ok", reach: "loopback"})),
     ($reference[] | select($has_run and (is_live | not) and (has_moved | not))
       | if is_site and ((.unit | IN("\($skipped[].skipped).service"))
           or (($before[.name].proxy // .container // "") as $proxy | ($proxy | IN($skipped[].skipped)) and $states[$proxy].state == "running"))
         then . + unknown("the configuration of its server cannot be read")
         elif $incomplete then . + unknown("not found among too many sockets or container labels; see `ss -tulpn` and `docker inspect`")
         else .line = null | .is_gone = true
           | . + crit(if .name | contains("/") and (endswith("/inside") | not) then "no longer served" else "no longer listens" end) end)]
  | index_by(.name) as $rows
  | ({} | remember_retired($params.opsdeck_retired; [$states[] | select(.state != "exited").container_name]; $previous; $now)) as $retirements
  | [.[] | recall_links($before[.name]) | diagnose($rows[.inner // ""]; $states) | excuse($retirements.retired)] as $all
  # One cause is told once, and by a site if it has one.
  | [[$all[] | select(.at)] | group_by(.at)[] | sort_by([(is_site | not), (.name | startswith("https:") | not)])[1:][].name] as $repeats
  # A URL that fails already cannot show that its service gets worse.
  | $input | [[.host.value | list[] | select(.covered)] | group_by(.covered)[] | select(map(.by) - [$all[] | select(.broken) | .name] == [])
     | {skipped: .[0].covered, text: "its URL fails already, so new errors go unnoticed"}] as $uncovered
  | ($live | map(select(.container and .project)) | index_by(.container)) as $containers
  | ([.host.value | list[] | select(.of and .suggested)] | index_by(.of)) as $suggestions
  | $retirements + {$period, skipped: ($skipped + $uncovered
       | map(.project = $containers[.skipped | words | last // ""].project | del(.project | nulls))),
     has_perl: (.host.status != "absent"),
     lines: (if $has_run then [$all[].line | values] else [$reference[].line] end),
     # A site that fails keeps its last certificate, or the outage would look like a renewal.
     certificates: ([($from_bastion[], $live[] | select(.ends) | certificate),
       ([$all[] | select(.state != "ok") | certificate_name] as $failing | $previous.certificates | list[] | select(.name | IN($failing[])))]
       | unique_by(.name)),
     services: [$all[] | $before[.name] as $last
       | {name, state, text, broken, unit, container, silent, project, ms: (.ms | steady($last.ms)), bar: next_bar($last; $period - ($previous.period // 0)),
          backend, was_for, is_orphan, is_elsewhere, site_file, is_alone, upstream, proxy, connected, scripts, at, is_stopped, is_needed, suggested: $suggestions[.name].suggested,
          in_summary: (.name | IN($repeats[]))}
       | del(.[] | select(. == null or . == false))]}
items: |
  # The logs and steps of a row are those of its broken link, or else of the unit or container behind it.
  def owner: (.at // .backend) as $name
    | if $name == null then {unit, container} elif $name | endswith(".service") then {unit: $name} else {container: $name} end;
  # The bastion would probe any other address, so the host does not get to choose one.
  def offered_url: (.skipped | words[1] | num) as $port
    | if (.scheme | IN("http", "https")) and $port then "\(.scheme)://localhost:\($port)/" else null end;
  def expiry: (.ends | todate[:10]) as $date
    | if $now >= .ends then (crit("expired on \($date)") | aged) elif $now >= .crit_from then (crit("expires on \($date)") | aged)
      elif $now >= .warn_from then (warn("expires on \($date)") | aged) else ok("until \($date)") end;
  # The review of an update names the services that only have to listen.
  def silence: if .silent then {silent, project} else {} end;
  def offered_pages: if .suggested and .state == "ok" then {pages: "\(.name) \(.suggested)"} else {} end;
  # The parts of the system that every host has are no applications.
  def application: .backend // .was_for // .container // .unit
    | if . // "" | test("^(sshd?|systemd-.*|rpc[a-z-]*|chronyd?|ntp[a-z]*|avahi-daemon|NetworkManager|networking|ifup@.*|dhcpcd|docker|containerd)[.]service$")
      then null else . end;
  def site_file: if .site_file then {site_file} + if .is_orphan and .is_alone then {leftover: "yes"} else {} end else {} end;
  def links: {owners: application, upstream, needed: (if .is_needed then .at else null end)}
    + if .backend or .was_for then {proxy: (.proxy // .container // .unit)} else {project} end;
  ([.services[] | select(.name | startswith("https://")) | {name: "certificate of \(.name[8:] | split("/")[0])", owner: application}]
   | group_by(.name) | map({name: .[0].name, owners: (map(.owner | values) | unique | join(" "))}) | by_name(.owners)) as $certified
  | [(.services[] | {name, state, text, broken, in_summary, ms, "24h": .bar} + owner
      + {hidden: (silence + offered_pages + links + site_file + {unfit: (if .is_orphan or .is_elsewhere then "restart start" elif .is_stopped then "restart" else "start" end)})}),
   (.certificates[] | {name, ends, issuer, view: "certs", hidden: {owners: $certified[.name]}} + expiry),
   (.skipped[] | offered_url as $url | {name: .skipped, hidden: {$url, project}} + if $url
      then suggestion("not probed (p in :services adds a probe): \(.text)")
      else suggestion("not probed: \(.text); if it has a page that answers GET, add its URL to the param urls") end),
   (select(.has_perl | not) | {name: "perl"} + suggestion("install perl, so that the services of this host are found"))]
ok: '"\(.services | length | count_text("service"; "services")), \([.services[].ms | values] | length) of them probed"'
columns:
  - {name: ms, unit: count, help: about how many milliseconds it took to answer}
  - {name: 24h, help: "its availability in the last day, in cells of two hours; ■ is up, x down, and · not watched"}
  - {name: unit, position: 50, help: "the unit that serves it; for a proxy, the one behind it"}
  - {name: container, position: 60, help: "the container that serves it; for a proxy, the one behind it"}
  - {name: ends, unit: deadline, view: certs, position: 10, help: when the certificate expires}
  - {name: issuer, view: certs, position: 20, help: who issued the certificate}
steps:
  - {unit: "{unit}", do: restart}
  - {unit: "{unit}", do: start}
  - {container: "{container}", do: restart}
  - {container: "{container}", do: start}
  - {param: urls, add: "{hidden.url}", title: "probe {hidden.url} (then enrol the host again)"}
  - {param: pages, add: "{hidden.pages}", title: "compare more pages of {item} around each change (then enrol the host again)"}
metrics:
  - {name: failing, unit: count, value: '[.services[] | select(.state == "crit")] | length'}
valid_until: '[(.period + 1) * 7200, (.certificates[] | .warn_from, .crit_from, .ends)] | next_time($now; 7200)'
baseline:
  type: lines
  from: .lines
  follows:
    "unit stop *": "-unit={name}"
    "package remove *": "-unit={name}*"
    "container stop *": "-container={name}"
    "compose down *": "-project={name}"
    "compose leave *": "-project={name}"
    "* remove /etc/nginx/sites-enabled/*": "-unit=nginx.service"
    "* remove /etc/apache2/sites-enabled/*": "-unit=apache2.service"
detect: {paths: [/usr/bin/ss, /usr/sbin/ss]}
