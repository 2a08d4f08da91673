title: Pending updates
about: >
  Available updates that are not installed, according to the host's own package lists, and whether these lists are there
  and up to date; packages on hold count too (apt, dnf, zypper, apk and pacman). apk and pacman do not mark security
  updates.
system: Package updates
list: 1
applies: {tags: [linux]}
every: 1h
view: updates
params:
  updates_security_crit: {type: integer, unit: count, default: 25,
    help: critical when this many security updates are missing}
  updates_warn: {type: integer, unit: count, default: 100, help: warn when this many other updates are missing}
  updates_lists_days: {type: number, unit: days, default: 7, help: how old the package lists may be}
commands:
  apt:
    argv: [/usr/bin/apt-get, -s, --ignore-hold, -o, "Debug::NoLocking=true", dist-upgrade]
    present: /usr/bin/apt-get
    exits: [0, 100]
    timeout: 30s
    cap: 1M
    read: lines
  lists:
    argv: [/usr/bin/stat, -c, "%Y:%n", /var/lib/apt/lists, /var/lib/apt/lists/partial,
      /var/lib/apt/periodic/update-success-stamp]
    present: /var/lib/apt/lists
    exits: [0, 1]
    read: lines
  # Asks no server: prints what `apt-get update` would fetch.
  sources:
    argv: [/usr/bin/apt-get, --print-uris, -o, "Debug::NoLocking=true", update]
    present: /usr/bin/apt-get
    optional: true
    read: {type: lines, empty: true}
  indexes:
    argv: [/usr/bin/find, /var/lib/apt/lists, -maxdepth, "1", -name, "*_*"]
    present: /usr/bin/apt-get
    optional: true
    exits: [0, 1]
    read: {type: lines, empty: true}
  expiry:
    argv: [/usr/bin/grep, -ars, "^Valid-Until:", "--include=*Release", /var/lib/apt/lists]
    present: /usr/bin/apt-get
    optional: true
    exits: [0, 1, 2]
    read: {type: lines, empty: true}
  dnf:
    argv: [/usr/bin/dnf, -C, -q, check-update]
    present: /usr/bin/dnf
    sudo: true
    exits: [0, 100]
    timeout: 30s
    read: {type: lines, empty: true}
  advisories:
    argv: [/usr/bin/dnf, -C, -q, updateinfo, list, --security]
    present: /usr/bin/dnf
    sudo: true
    optional: true
    timeout: 30s
    read: {type: lines, empty: true}
  fetched:
    argv: [/usr/bin/stat, -c, "%Y:%n", /var/cache/dnf, /var/cache/libdnf5]
    present: /usr/bin/dnf
    exits: [0, 1]
    read: lines
  apk:
    argv: [/sbin/apk, list, --upgradable]
    present: /sbin/apk
    read: {type: lines, empty: true}
  index:
    argv: [/usr/bin/find, /var/cache/apk, /etc/apk/cache, -name, "APKINDEX*", -mtime, "-7"]
    present: /sbin/apk
    exits: [0, 1]
    optional: true
    read: {type: lines, empty: true}
  pacman:
    argv: [/usr/bin/pacman, -Qu]
    present: /usr/bin/pacman
    exits: [0, 1]
    read: {type: lines, empty: true}
  zypper:
    argv: [/usr/bin/zypper, --non-interactive, --no-refresh, list-updates]
    present: /usr/bin/zypper
    sudo: true
    timeout: 30s
    read: lines
  patches:
    argv: [/usr/bin/zypper, --non-interactive, --no-refresh, list-patches, --category, security]
    present: /usr/bin/zypper
    sudo: true
    optional: true
    exits: [0, 100, 101]
    timeout: 30s
    read: lines
  repositories:
    argv: [/usr/bin/stat, -c, "%Y:%n", /var/cache/zypp/raw]
    present: /usr/bin/zypper
    exits: [0, 1]
    optional: true
    read: {type: lines, empty: true}
  databases:
    argv: [/usr/bin/stat, -c, "%Y:%n", /var/lib/pacman/sync]
    present: /usr/bin/pacman
    read: lines
facts: |
  # Inst curl [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
  [.apt.value | list[] | select(startswith("Inst "))] as $apt
  # kernel.x86_64 5.14.0-427.20.1.el9_4 baseos. The replaced packages follow below "Obsoleting Packages".
  | ("\n" + (.dnf.value | list | join("\n")) | split("\nObsoleting")[0] | lines) as $dnf
  # ALSA-2026:3837 Important/Sec. PACKAGE, or of dnf5: FEDORA-2026-1 security Important PACKAGE DATE
  | [.advisories.value | list[] | words | select(.[1] == "security" or (.[1] | endswith("/Sec.")))
     | .[2:4][] | select(contains("-"))] as $advisories
  # REPOSITORY | PATCH | CATEGORY | SEVERITY | INTERACTIVE | STATUS | ...
  | [.patches.value | list[] | split("|") | map(trim) | select(holds("security") and holds("needed")) | .[1]]
    as $patches
  # 'http://deb.debian.org/debian/dists/bookworm/InRelease' deb.debian.org_debian_dists_bookworm_InRelease 0
  | [.sources.value | list[] | words | select(.[0] | endswith("/InRelease'") and (startswith("'cdrom:") | not))
     | {from: (.[0][1:] | rtrimstr("/InRelease'") | split("/dists/") | join(" ")), list: (.[1] | rtrimstr("InRelease"))}]
    as $sources
  | [.indexes.value | list[] | split("/") | last] as $indexes
  # /var/lib/apt/lists/deb.debian.org_debian_dists_bookworm_InRelease:Valid-Until: Fri, 25 Dec 2026 23:22:31 UTC
  | [.expiry.value | list[] | split(":Valid-Until:") | {list: (.[0] | split("/") | last),
       until: (.[1] | words | "\(.[2]) \(.[1]) \(.[4]) \(.[3])" | ctime)}] as $expiry
  | [($apt[] | words[1]), ($dnf[] | words | select(length == 3) | .[0]),
     (.apk.value | list[] | select(contains("upgradable from:")) | words[0]),
     (.pacman.value | list[] | select(contains(" -> ")) | words[0]),
     (.zypper.value | list[] | select(startswith("v ")) | split("|")[2] // "" | trim)] as $packages
  | {updates: ($packages | length), packages: (($packages[:5] | join(", ")) + if $packages[5] then ", ..." else "" end),
     security: ([($apt[] | select(split("(")[1] | contains("ecurity")) | words[1]), $advisories[], $patches[]]
                | unique),
     marked: (.apt.status == "ran" or .advisories.status == "ran" or .patches.status == "ran"),
     broken: (if .apt.status == "ran" and .apt.exit == 100 then .apt | last_error | ltrimstr("E: ") | trim else null end),
     sources: (if .sources.status == "ran" and .indexes.status == "ran" then $sources | length else null end),
     unfetched: (if .indexes.status == "ran" then
       [$sources[] | .list as $list | select(any($indexes[]; startswith($list)) | not) | .from] else [] end),
     expiry: [$sources[] | .list as $list | {from, until: ([$expiry[] | select(.list | startswith($list)) | .until] | first)}
              | select(.until != null)],
     # pacman and zypper list no updates when they have no package lists.
     unlisted: (if .pacman.stderr // "" | contains("database file for ") then "pacman -Sy"
       elif any(.zypper.value | list[]; contains("No repositories defined") or contains("because of the above error"))
       then "zypper refresh" else null end),
     unindexed: (.index.status == "ran" and .index.value == []),
     fetched: ([.lists, .fetched, .databases, .repositories | .value | list[] | split(":")[0] | num] | max),
     days: $params.updates_lists_days}
  | .other = .updates - (.security | length)
  | .counted = (.broken == null and .unlisted == null and (.sources == null or (.unfetched | length) < .sources))
  | .security_crit = $params.updates_security_crit
  | .expired = (.days as $days | [.expiry[] | select(.until < $now - $days * 86400)])
rules:
  - when: .sources == 0
    state: unknown
    say: '"apt has no package sources, so it finds no updates"'
  - when: .sources > 0 and (.unfetched | length) == .sources
    state: unknown
    say: '"apt has no package lists, so it finds no updates: run apt-get update"'
  - when: .sources > 0 and .unfetched != [] and (.unfetched | length) < .sources
    state: warn
    say: '"no package list from \(.unfetched | join(", ")): its updates are missing, see apt-get update"'
  - when: .expired != []
    state: warn
    say: >
      "apt-get update no longer fetches \([.expired[] | "\(.from) (expired on \(.until | todate | .[:10]))"] | join(", "))"
  - when: .unlisted != null
    state: unknown
    say: '"package lists are missing, so there may be updates: run \(.unlisted)"'
  - when: .broken != null
    state: warn
    say: '"apt cannot install anything: \(.broken)"'
  - when: .unindexed
    state: warn
    say: '"the package lists are more than 7 days old: newer updates are missing"'
  - when: .security != [] and (.security | length) < .security_crit
    state: warn
    say: '"\(.security | length | count_text("security update is"; "security updates are")) not installed"'
  - when: (.security | length) >= .security_crit
    state: crit
    say: '"\(.security | length) security updates are not installed"'
  - when: .other >= $params.updates_warn
    state: warn
    say: '"\(.other | count_text("other update is"; "other updates are")) not installed"'
  - when: .fetched != null and .fetched < $now - .days * 86400
    state: warn
    say: '"the package lists are from \(.fetched | todate | .[:10]): newer updates are missing"'
items: '[.security[:20][] | {name: ., state: "warn", in_summary: true, text: "security update"}]'
ok: >
  if .updates == 0 then "no updates available"
  else "\(.updates | count_text("update"; "updates")) available\(if .marked then ", none for security" else "" end): "
    + .packages end
columns:
  - {name: updates, unit: count, view: [updates, fleet], position: 40, help: updates that are not installed yet,
     value: if .counted then .updates else null end}
  - {name: security, unit: count, position: 45, help: security updates that are not installed yet,
     value: if .counted and .marked then .security | length else null end}
  - {name: packages, position: 60, help: the first of the packages that have updates, value: .packages}
steps:
  - {package: all, do: upgrade}
  - {package: all, do: refresh}
metrics:
  - {name: updates, unit: count, value: .updates}
  - {name: security, unit: count, value: .security | length}
valid_until: >
  (.days * 86400 + 1) as $old | [.fetched, .expiry[].until | values | . + $old | select(. > $now)] | min // ($now + 86400)
detect: {paths: [/usr/bin/apt-get, /usr/bin/dnf, /usr/bin/zypper, /sbin/apk, /usr/bin/pacman]}
