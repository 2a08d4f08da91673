title: Pending updates
about: >
  Available updates that are not installed, according to the host's own package lists, and whether these lists are there
  and up to date; packages on hold count too (apt, dnf, zypper, apk and pacman). Those of apt arrive as
  proposals, and are an alarm only once they have waited too long. That is true of every update from a source that does not
  mark security updates, such as apk, pacman, and the archives of Proxmox and Raspberry Pi.
system: Package updates
list: 1
roles: [independent]
applies: {tags: [linux]}
every: 1h
view: updates
params:
  updates_days: {type: number, unit: days, default: 10, help: how long a proposed update may wait before it counts as missing}
  updates_skip: {type: list, help: 'versions that are not proposed, each PACKAGE=VERSION or PACKAGE/VERSION'}
  updates_security_crit: {type: integer, unit: count, default: 25,
    help: critical when this many security updates are missing}
  updates_warn: {type: integer, unit: count, default: 100, help: warn when this many other updates are missing}
  updates_lists_days: {type: number, unit: days, default: 7, help: how old the package lists may be}
commands:
  apt:
    script: [passphrase.sh, kernels.sh, apt.sh]
    present: /usr/bin/apt-get
    exits: [0, 100]
    timeout: 30s
    cap: 1M
    read: lines
  boot:
    script: [passphrase.sh, boot.sh]
    optional: true
    read: {type: lines, empty: true}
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
  # The words after $key, for each line of apt.sh that begins with it.
  def lines_of($key): .[] | select(startswith($key + " ")) | words[1:];
  # curl [7.88.1-10+deb12u12] (7.88.1-10+deb12u14 Debian-Security:12/stable-security [amd64])
  # A new dependency has no old version, and is not an update of its own.
  def upgrade: select(length > 2 and (.[1] | startswith("[")))
    | {what: .[0], from: .[1][1:-1], to: .[2][1:], origin: (.[3:] | join(" ") | split(")")[0] // "")};
  # The indented lines "NAME (OLD => NEW)" list all updates, also those that apt leaves out.
  def listed: .[] | select(contains(" => ")) | words | select(length == 4)
    | {what: .[0], from: .[1][1:], to: .[3][:-1], origin: ""};
  def by_package: map({key: .what, value: .}) | from_entries;
  # For a database, how many numbers its major version has. The step package has the same list.
  def major_numbers: {postgresql: 1, "redis-server": 1, influxdb: 1, elasticsearch: 1,
    "mariadb-server": 2, "mysql-server": 2, "mysql-community-server": 2, "mongodb-org-server": 2}[.];
  def needs_reboot($asking): $asking[.] or IN("libc6", "dbus", "systemd", "proxmox-default-kernel") or endswith("-microcode")
    or startswith("linux-image-") or startswith("proxmox-kernel-") or startswith("pve-kernel-");
  def notes_link($homepage):
    if .origin | startswith("Debian") then "https://tracker.debian.org/pkg/\(.source)"
    else $homepage | select(. != null and length < 100 and (startswith("https://") or startswith("http://"))) end;
  # All updates of apt. Those that are only reported have why_not.
  def apt_updates:
    ([lines_of("Package") | {what: .[0], held: (.[1] == "hold"), source: .[2], homepage: .[3]}] | by_package) as $about
    | ([lines_of("Reboots") | {what: (.[0] // "")}] | by_package) as $asking
    | ([lines_of("Security") | {what: .[0]}] | by_package) as $fixed
    | [(listed, (lines_of("Held")[1:] | upgrade) | .why_not = "kept back by apt"), (lines_of("Inst") | upgrade)]
    | [by_package[] | $about[.what | split(":")[0] // ""] as $package
       | .source = ($package.source // .what)
       | .notes = (notes_link($package.homepage) // null)
       | .security = ($fixed[.what] or (.origin | contains("ecurity")))
       | .major_numbers = (.what | major_numbers)
       | .reboots = (.what | needs_reboot($asking))
       | if $package.held then .why_not = "on hold" else . end];
  # What plan_packages must know about the host, from the lines of apt.sh.
  def apt_host:
    {available: [lines_of("Inst") | "\(.[0])=\(map(select(startswith("(")))[0][1:])"],
     removed: [lines_of("Remv") | {what: .[0], from: .[1][1:-1]}],
     reboot: [lines_of("Reboot")[0] | num][0], attended: [lines_of("Attended") | join(" ")][0],
     why_not: (if holds("Unenrolled") then "enrol the host to get a proposal" else null end)};

  # The running kernel and the last other one that has booted, from the lines of kernels.sh. A host forgets that within two months.
  def boots: [[lines_of("Running")[0]][0], [lines_of("Booted")[0]][0], $previous.boots[]? | strings]
    | .[0] as $running | .[:1] + map(select(. != $running))[:1];
  # linux-image-6.1.0-9-amd64, linux-headers-6.1.0-9-common, proxmox-kernel-6.8.12-4-pve-signed
  def kernel_version: [match("^[a-z-]+-([0-9]+[.][0-9]+[.][0-9]+(-[0-9]+)?)").captures[0].string][0];
  # The packages of the kernels that can go. Without a second boot to go by, any of them may be the last that has booted.
  # GRUB can also choose a kernel by its place in the menu, which a removal could shift.
  def old_kernels: boots as $boots | [lines_of("Pinned") | join(" ")] as $pins
    | [($boots[], $pins[]) | match("[0-9]+[.][0-9]+[.][0-9]+(-[0-9]+)?"; "g").string] as $needed
    | [select($boots[1] and all($pins[]; test("=[\"']?([1-9]|0>)[0-9>]*[\"']?( |$)") | not))
       | lines_of("Unneeded") | {what: .[0], from: .[1]} | select(.what | strings | kernel_version | values | IN($needed[]) | not)];

  # True if the archive of this update has a suite for security, so that its other updates are known not to be urgent.
  def is_marked: .origin | split(", ") | any(.[]; (startswith("Debian:") or startswith("Ubuntu") or startswith("Devuan"))
    and (contains("unstable") or contains("testing") or contains("backports") | not));

  # Say what is wrong with apt's lists, given {fetched, unfetched}, or return null. Old lists name files that may be gone, so
  # upgrades wait for the refresh. They do not wait for a missing list, whose source may be dead. If the daily refresh
  # has not brought that list, another one will not.
  def lists_problem($apt):
    if $apt == [] or .fetched == null then null
    elif .fetched < $now - 3 * 86400 or ($apt | holds("Stale")) then (.fetched | todate[:10]) as $day
      | {blocks: true, to: "after \($day)", reason: "The lists are from \($day), so newer updates are not seen."}
    elif .unfetched != [] and ($apt | holds("Refreshing") | not) then {to: "complete", reason: "A source has no list, so its updates are not seen."}
    else null end;

  (.apt.value | list) as $apt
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
  | [(.apk.value | list[] | select(contains("upgradable from:")) | words[0]),
     (.pacman.value | list[] | select(contains(" -> ")) | words[0])] as $never_marked
  | [($dnf[] | words | select(length == 3) | .[0]), $never_marked[],
     (.zypper.value | list[] | select(startswith("v ")) | split("|")[2] // "" | trim)] as $others
  | {fetched: ([.lists, .fetched, .databases, .repositories | .value | list[] | split(":")[0] | num] | max),
     unfetched: (if .indexes.status == "ran" then
       [$sources[] | .list as $list | select(any($indexes[]; startswith($list)) | not) | .from] else [] end)} as $lists
  | [($advisories + $patches | unique[] | {what: ., security: true}), ($others[] | {what: .})
     | .why_not = "install it by hand"] as $by_hand
  | (($apt | apt_host)
     + {updates: (($apt | apt_updates) + $by_hand), lists: ($lists | lists_problem($apt)), skip: $params.updates_skip,
        old_kernels: ($apt | old_kernels),
        failed: $params.opsdeck_failed, host: $params.opsdeck_host, wait_days: $params.updates_days, now: $now}
     | plan_packages) as $plan
  | $plan.updates as $all
  | ($all | map(select(.origin))) as $of_apt
  | ($of_apt | map(.what) + $others) as $packages
  | ($apt | holds("Unenrolled")) as $unenrolled
  | ($now - $params.updates_days * 86400) as $too_old
  # When each package was first seen to have an update. Nothing else would tell anybody of an update that gets no
  # proposal, so that is backdated: it counts as missing at once, and until it is installed.
  | [$all | sort_by(.class != "security")[:500][] | select(.failure or (.left_out | not))
     | {key: .what, class,
        value: ([$previous.since[.what] // $now, (select((.why_not and .failure == null) or $unenrolled) | $too_old)] | min)}] as $waiting
  | [$waiting[] | select(.value <= $too_old)] as $overdue
  # Updates that may be for security, since nothing says which are. Without its security suite, Debian says nothing either.
  | ($sources == [] or any($sources[]; .from | contains("ecurity"))) as $has_security_suite
  | ([$of_apt[] | select(.class != "security" and .origin != "" and ($has_security_suite and is_marked | not))]) as $unmarked
  | ([($unmarked[] | select(.why_not == null) | .what), $never_marked[] | {key: ., value: ($previous.unmarked_since[.] // $now)}]
     | sort_by(.value)[:100]) as $unmarked_since
  | (.sources.value | list | map(words[0])) as $uris
  | {updates: ($packages | length), packages: (($packages[:5] | join(", ")) + if $packages[5] then ", ..." else "" end),
     security: ($all | map(select(.class == "security")) | length), since: ($waiting | from_entries),
     missing: ($overdue | map(select(.class == "security")) | length),
     other: ($overdue | map(select(.class != "security")) | length),
     suspect: ($of_apt | map(select(.class == "security") | .failure | values) | {count: length, failure: .[0]}),
     marked: (.apt.status == "ran" or .advisories.status == "ran" or .patches.status == "ran"),
     unmarked: ($unmarked | length), unmarked_since: ($unmarked_since | from_entries),
     unmarked_overdue: [$unmarked_since[] | select(.value <= $too_old) | .key],
     unsourced: [select($sources != []) | {mark: "Proxmox", path: "/pve", name: "Proxmox VE"}, {mark: "PBS", path: "/pbs", name: "Proxmox Backup Server"}
       | . as {$mark, $path} | select(($apt | holds($mark)) and (any($uris[]; contains($path)) | not)) | .name],
     unread: [(select($apt != [] and .apt.exit == 0 and (any($apt[]; contains(" upgraded, ") or startswith("Inst ")) | not)) | "apt-get"),
       (select($never_marked == []) | (select(.pacman.value[0]) | "pacman"), (select(.apk.value[0]) | "apk")),
       (select(.dnf.exit == 100 and $others == []) | "dnf")][0],
     broken: (if .apt.status == "ran" and .apt.exit == 100 then .apt | last_error | ltrimstr("E: ") | trim else null end),
     sources: (if .sources.status == "ran" and .indexes.status == "ran" then $sources | length else null end),
     unfetched: $lists.unfetched,
     expiry: [$sources[] | .list as $list | {from, until: ([$expiry[] | select(.list | startswith($list)) | .until] | first)}
              | select(.until != null)],
     # pacman and zypper list no updates when they have no package lists.
     unlisted: (if .pacman.stderr // "" | contains("database file for ") then "pacman -Sy"
       elif any(.zypper.value | list[]; contains("No repositories defined") or contains("because of the above error"))
       then "zypper refresh" else null end),
     unindexed: (.index.status == "ran" and .index.value == []),
     fetched: $lists.fetched,
     unsupported: (.boot.status == "ran" and all(.apt, .dnf, .apk, .pacman, .zypper; .status != "ran")),
     locked: (.boot.value[0] != null),
     days: $params.updates_lists_days}
  | .counted = (.broken == null and .unread == null and .unlisted == null and (.sources == null or (.unfetched | length) < .sources))
  | .security_crit = $params.updates_security_crit
  | .expired = (.days as $days | [.expiry[] | select(.until < $now - $days * 86400)])
  | .offers = (if .counted then $plan.offers else null end)
  # The server asks for this before it lets the node of a guest reboot unattended.
  | if .locked or any($apt[]; test("^Attended .*passphrase")) then .needs_passphrase = true else . end
  | del(.locked)
  | ($apt | boots) as $boots | if $boots != [] then .boots = $boots else . end
  | .automatic = (if $apt == [] or $unenrolled then null
      elif any($apt[]; . == "Proxmox") then {security: {proxmox: true}}
      else {security: (if .counted then $plan.security else {} end)} end)
rules:
  - when: .unsupported
    state: unknown
    say: '"this host has none of apt, dnf, zypper, apk and pacman"'
  - when: .sources == 0
    state: unknown
    say: '"apt has no package sources, so it finds no updates"'
  - when: .sources > 0 and (.unfetched | length) == .sources
    state: unknown
    say: '"apt has no package lists, so it finds no updates: run apt-get update"'
  - when: .sources > 0 and .unfetched != [] and (.unfetched | length) < .sources
    state: warn
    say: '"no package list from \(.unfetched | join(", ")): its updates are missing, see apt-get update"'
  - when: .unsourced != []
    state: warn
    say: '"apt has no source for \(.unsourced | join(" or ")), so its updates are missing: add one of Proxmox''s repositories"'
  - when: .unread != null
    state: unknown
    say: '"cannot understand the list of updates that \(.unread) printed"'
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
  - when: .missing > 0 and .missing < .security_crit
    state: warn
    say: '"\(.missing | count_text("security update is"; "security updates are")) not installed"'
  - when: .missing >= .security_crit
    state: crit
    say: '"\(.missing) security updates are not installed"'
  - when: .unmarked_overdue != []
    state: warn
    say: >
      "not installed for \($params.updates_days) days, from a source that does not mark security updates: "
      + (.unmarked_overdue | (.[:5] | join(", ")) + if .[5] then ", ..." else "" end)
  - when: .other >= $params.updates_warn
    state: warn
    say: '"\(.other | count_text("other update is"; "other updates are")) not installed"'
  - when: .fetched != null and .fetched < $now - .days * 86400
    state: warn
    say: '"the package lists are from \(.fetched | todate | .[:10]): newer updates are missing"'
  # A built-in notification rule leaves these two to the briefing, if the summary begins with one.
  - when: .suspect.count > 0
    state: warn
    say: '"held back since \(.suspect.failure): \(.suspect.count | count_text("security update"; "security updates"))"'
  - when: any(.offers[]?; .class == "security" and .why_not == "the package lists must be refreshed first")
    state: warn
    say: '"held back since the package lists are old: security updates; run `opsdeck proposal review updates`"'
items: |
  . as {$since, $unmarked_since}
  | [.offers[]? | .why_not as $why_not | (if $why_not then null else .title end) as $offer | .updates[]
     | (if .class == "security" then $since else $unmarked_since end)[.what] as $seen
     | ($seen != null and $seen + $params.updates_days * 86400 <= $now) as $is_missing
     | {name: .what, from, to, class, notes, state: (if $is_missing then "warn" else "ok" end), in_summary: $is_missing,
        hidden: ({$offer} + if .from and .to != "removed" then {version: "\(.what)=\(.to)"} else null end),
        text: ([(select(.class == "security") | "security update"), $why_not] | join_nonempty(", "))}]
  | map(.hidden.rule = "security")
ok: >
  if .updates == 0 then "no updates available"
  else (["\(.updates | count_text("update"; "updates")) available",
      (if .security > 0 then "\(.security) for security" elif .marked and .unmarked == 0 then "none for security" else null end),
      (.unmarked | select(. > 0) | "\(.) from a source that does not mark security updates")] | join_nonempty(", "))
    + ": \(.packages)" end
columns:
  - {name: updates, unit: count, view: fleet, position: 40, help: updates that are not installed yet,
     value: if .counted then .updates else null end}
  - {name: from, position: 10, help: the version that is in use}
  - {name: to, position: 20, help: the version that is available}
  - {name: class, position: 30, help: 'security, patch, minor, digest or major'}
  - {name: notes, position: 70, help: where to read what has changed}
steps:
  - {package: all, do: upgrade}
  - {package: all, do: refresh, daily: "true"}
  - {param: updates_skip, add: "{hidden.version}", title: "skip {hidden.version}"}
metrics:
  - {name: updates, unit: count, value: .updates}
  - {name: security, unit: count, value: .security}
valid_until: >
  (.days * 86400 + 1) as $old
  | [(.fetched, .expiry[].until | values + $old), (.fetched | values + 3 * 86400 + 1),
     (.since[], .unmarked_since[], $params.opsdeck_failed.changes[]?.at) + $params.updates_days * 86400]
  | map(select(. > $now)) | min // ($now + 86400)
detect: {paths: [/usr/bin/apt-get, /usr/bin/dnf, /usr/bin/zypper, /sbin/apk, /usr/bin/pacman]}
