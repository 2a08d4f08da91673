title: Backup server datastores
about: >
  How full the datastores of a Proxmox Backup Server are, and which cannot be read (not mounted, in maintenance mode). A
  full datastore takes no backups, and its garbage collection may fail too.
system: Proxmox Backup Server
source: "proxmox-backup 3.2.4 and 4.2.3 (loong64 port): src/api2/status, debian/*.install"
list: 2
applies: {tags: [pbs]}
every: 5m
view: backups
detect: {paths: [/usr/sbin/proxmox-backup-manager]}
params:
  storage_warn: {type: number, unit: percent, default: 85, metric: used,
    help: warn when a storage or datastore is this full}
  storage_crit: {type: number, unit: percent, default: 95, metric: used,
    help: critical when a storage or datastore is this full}
  proxmox_storage_ignore: {type: list, help: "storages or datastores to leave out, such as removable ones"}
commands:
  usage:
    argv: [/usr/sbin/proxmox-backup-debug, api, get, /status/datastore-usage, --output-format, json]
    sudo: true
    exits: [0, 255]
    read: {type: json, noise: true, empty: true}
    cap: 2M
    timeout: 30s
facts: |
  # `total` includes the blocks reserved for root, which the server cannot use.
  {error: (.usage | if .exit == 0 then null else last_error | ltrimstr("Error: ") end), listed: (.usage.value | length),
   stores: [.usage.value[] | select(.store | one_of($params.proxmox_storage_ignore) | not)
     | {name: .store, error, mount: .["mount-status"], free: .avail,
        full: (if .avail then try (.used / (.used + .avail)) catch null else null end)}],
   warn: ($params.storage_warn / 100), crit: ($params.storage_crit / 100)}
rules:
  # The whole request fails if the directory of one open datastore disappears.
  - when: .error != null
    state: crit
    say: '"cannot find the datastores: \(.error)"'
  - when: .error == null and .listed == 0
    state: crit
    say: '"the server has no datastore"'
items: |
  def room: "\(.full | percent) full, \(.free | bytes_text) left";
  . as $limits
  | [.stores[] | {name, by: "pbs", used: .full} + if .error != null then crit(.error)
       elif .mount == "notmounted" then warn("not mounted (removable)")
       elif .full == null then unknown("its size is missing in the answer")
       elif .full >= $limits.crit then crit(room)
       elif .full >= $limits.warn then warn(room)
       else ok("below \($limits.warn | percent)") end]
columns:
  - {name: by, position: 35, help: what makes the backups}
  - {name: used, unit: ratio, position: 70, help: how full the datastore is}
ok: '"\(.stores | length | count_text("datastore"; "datastores")), none above \(.warn | percent)"'
metrics:
  - {name: used, unit: ratio, full: 1, value: .stores | by_name(.full)}
