title: End of support
about: >
  Reports a release of Debian, Ubuntu, Proxmox VE or Proxmox Backup Server whose security updates end within three months,
  or have ended. It has its own dates, and also reads those of the package distro-info-data.
system: Debian, Ubuntu, Proxmox
source: "distro-info-data: debian.csv, ubuntu.csv; endoflife.date: proxmox-ve, proxmox-backup-server"
list: 1
roles: [independent]
applies: {tags: [linux]}
every: 6h
view: updates
params:
  support_days: {type: number, unit: days, default: 92, help: how long before its end of support a release is reported}
commands:
  system:
    argv: [/usr/bin/cat, /etc/os-release]
    read: lines
  dates:
    argv: [/usr/bin/cat, /usr/share/distro-info/debian.csv, /usr/share/distro-info/ubuntu.csv]
    exits: [0, 1]
    optional: true
    read: {type: lines, empty: true}
  proxmox:
    argv: [/usr/bin/dpkg-query, -l, pve-manager, proxmox-backup-server]
    present: /usr/bin/dpkg-query
    exits: [0, 1]
    read: {type: lines, empty: true}
  # With Ubuntu Pro, the host has this source.
  extended:
    argv: [/usr/bin/find, /etc/apt/sources.list.d, -maxdepth, "1", -name, ubuntu-esm-infra.list, -o, -name, ubuntu-esm-infra.sources]
    present: /etc/apt/sources.list.d
    optional: true
    read: {type: lines, empty: true}
facts: |
  # For each release, the end of its regular and of its longer support: Debian's LTS, or Ubuntu Pro.
  {Debian: {"9": ["2020-07-18", "2022-06-30"], "10": ["2022-09-10", "2024-06-30"], "11": ["2024-08-14", "2026-08-31"],
            "12": ["2026-07-11", "2028-06-30"], "13": ["2028-08-09", "2030-06-30"]},
   Ubuntu: {"16.04": ["2021-04-30", "2026-04-23"], "18.04": ["2023-05-31", "2028-04-26"], "20.04": ["2025-05-29", "2030-04-23"],
            "22.04": ["2027-06-01", "2032-04-21"], "23.04": ["2024-01-25"], "23.10": ["2024-07-11"],
            "24.04": ["2029-05-31", "2034-04-25"], "24.10": ["2025-07-10"], "25.04": ["2026-01-15"], "25.10": ["2026-07-09"],
            "26.04": ["2031-05-29", "2036-04-23"]},
   "Proxmox VE": {"6": "2022-09-30", "7": "2024-07-31", "8": "2026-08-31"},
   "Proxmox Backup Server": {"1": "2022-09-30", "2": "2024-07-31", "3": "2026-08-31"}} as $known
  | ([.system.value[]? | split("=") | {key: .[0], value: (.[1] // "" | ltrimstr("\"") | rtrimstr("\""))}] | from_entries) as $os
  | {debian: "Debian", raspbian: "Debian", ubuntu: "Ubuntu"}[$os.ID // ""] as $name
  | ($os.VERSION_ID // "") as $version
  # A row has the version, two names, two earlier dates, and the end of the regular support.
  | ([.dates.value[]? | split(",") | select((.[0] // "" | rtrimstr(" LTS")) == $version and .[2] == ($os.VERSION_CODENAME // .[2]))][0]) as $row
  # An old package may lack a date, or have one that was extended since. So the later date counts.
  | def latest: map(strings | "\(.)T00:00:00Z" | epoch) | max;
    $known[$name // ""][$version] as $own
  | ([$own[0], $row[5]] | latest) as $regular
  | (if $name == "Debian" then [$own[]?, $row[5, 6]] elif .extended.value | length > 0 then [$own[]?, $row[5, 7]] else [$own[0], $row[5]] end
     | latest) as $last
  | {system: $os.ID,
     releases: [(select($name and $version != "") | {name: $name, $version, ends: $last}),
       (.proxmox.value[]? | words | select(.[0] // "" | .[1:2] | IN("n", "c") | not)
        | {name: {"pve-manager": "Proxmox VE", "proxmox-backup-server": "Proxmox Backup Server"}[.[1] // ""], version: (.[2] // "" | split(".")[0] // "")}
        | select(.name) | ([$known[.name][.version]] | latest) as $announced
        # Proxmox names a date only late. It supports a release at least as long as Debian's regular support.
        | . + {ends: ($announced // $regular), estimated: ($announced == null)})]}
rules:
  - when: .system == null
    state: unknown
    say: '"/etc/os-release does not name the system"'
items: |
  [.releases[] | (.ends | if . then todate[:10] else null end) as $date | {name, from: .version}
   + if .ends == null then suggestion("the end of its support is not known: install or upgrade distro-info-data")
     elif .ends - $now > $params.support_days * 86400 then empty
     elif .estimated then warn("its support may end from \($date) on: plan the upgrade to the next release") | aged
     elif .ends > $now then warn("its support ends on \($date): upgrade to the next release") | aged
     else warn("its support ended on \($date), so it gets no security updates: upgrade to the next release") | aged end]
ok: |
  [.releases[] | select(.ends) | "\(.name) \(.version) is supported until \(if .estimated then "at least " else "" end)\(.ends | todate[:10])"] as $dated
  | if $dated == [] then "no end of support is known for this release of \(.system)" else $dated | join(", ") end
columns:
  - {name: from, position: 10, help: the version that is in use}
valid_until: '[.releases[].ends | values | ., . - $params.support_days * 86400] | next_time($now; 86400)'
