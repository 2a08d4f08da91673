title: Proxmox storage
about: >
  The enabled storages of this node: whether they are active (mounted and reachable), and how full they are.
system: Proxmox VE
source: "pve-storage 9.1.7: src/PVE/Storage.pm"
list: 2
applies: {tags: [proxmox]}
every: 5m
detect: {paths: [/usr/bin/pvesh]}
params:
  storage_warn: {type: number, unit: percent, default: 85, help: warn when a storage or datastore is this full}
  storage_crit: {type: number, unit: percent, default: 95, help: critical when a storage or datastore is this full}
  proxmox_storage_ignore: {type: list, help: "storages or datastores to leave out, such as removable ones"}
commands:
  storage:
    argv: [/usr/bin/pvesh, get, /nodes/localhost/storage, --output-format, json]
    sudo: true
    read: {type: json, noise: true}
    cap: 1M
    timeout: 60s
facts: |
  # `total` can include reserved blocks; `avail` is what can still be written.
  {storages: [.storage.value[] | select(.enabled == 1 and (.storage | one_of($params.proxmox_storage_ignore) | not))
     | (.avail // ((.total // 0) - (.used // 0))) as $free
     | {name: .storage, active: (.active == 1), free: $free, full: (try (.used / (.used + $free)) catch null)}],
   warn: ($params.storage_warn / 100), crit: ($params.storage_crit / 100)}
rules:
  - when: .storages == []
    state: unknown
    say: '"no storage is enabled on this node"'
items: |
  def room: "\(.full | percent) full, \(.free | bytes_text) left";
  . as $limits
  | [.storages[] | {name} + if .active | not then crit("not active: is it mounted and reachable?")
       elif .full >= $limits.crit then crit(room)
       elif .full >= $limits.warn then warn(room)
       else ok("active") end]
ok: '"\(.storages | length | count_text("storage"; "storages")) active, none above \(.warn | percent)"'
metrics:
  - {name: used, unit: ratio, full: 1, value: '[.storages[] | select(.active)] | by_name(.full)'}
  - {name: free, unit: bytes, value: '[.storages[] | select(.active and .full != null)] | by_name(.free)'}
