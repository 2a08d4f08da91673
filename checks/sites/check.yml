title: Other sites
about: >
  Whether the other bastions that share this one's database still sweep their hosts. A bastion cannot report its own
  death, so each watches the others. If this one loses the database, that is one problem, not one for each site.
system: opsdeck sites (PostgreSQL)
list: 1
applies: {tags: [sites]}
detect: {paths: [/etc/opsdeck/pg_service.conf]}
params:
  sites_status: {type: text, default: /run/opsdeck-site/status.json, help: the file that the publisher writes}
commands:
  status:
    argv: [/bin/cat, "{sites_status}"]
    exits: [0, 1]
    read: {type: json, empty: true}
facts: |
  def late($at): $at - .swept > 3 * .every;
  (.status.value | if type == "object" then . else {} end) as $status
  | ($status.good // 0) as $good
  | ($status.sites // []) as $sites
  # Without the database, all sites seem to stop, one after the other. Report them at once, with the first.
  | {error: ($status.error // if $now - $good > 30 then "the publisher on this bastion is not running" else null end),
     good: $good,
     cut: ($now - $good > 3 * ([$sites[] | select(.own) | .every] | first // 60)
       or $now - $good > 5 and any($sites[]; (.own | not) and late($now) and (late($good) | not))),
     sites: [$sites[] | select(.own | not) | {name, joined: (.swept > 0), late: late($now), limit: (3 * .every),
       heard: ($good - .heard < 30 and .heard - .swept > 2 * .every)}]}
rules:
  - when: .cut
    state: crit
    say: '"no data from other sites: \(.error // "the publisher on this bastion is not running")"'
items: |
  .cut as $cut
  # An item of its own raises an alarm even if a site is down already.
  | [select($cut) | {name: "link to the database"} + crit("down") + {in_summary: true}] + [.sites[] | {name} +
    if $cut then crit("no data") + {in_summary: true}
    elif .joined | not then crit("has published no sweep to this database: let it join, or remove it")
    elif .late | not then ok("on time")
    elif .heard then crit("no sweep for over \(.limit | age_text): its server has stopped")
    else crit("no sweep for over \(.limit | age_text): its server, its publisher or its line is down") end]
ok: |
  (if .sites == [] then "there is no other site"
   else .sites | length | count_text("other site sweeps"; "other sites sweep") end)
  + if .error then ", as far as is known: \(.error)" else "" end
