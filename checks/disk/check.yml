title: Disk space and inodes
about: >
  How full the file systems are, in bytes and in inodes; a tmpfs outside /srv, /opt and /var/log is listed only when it
  is too full. A full disk stops databases, logins and backups. The space reserved for root counts as used.
system: Disks
list: 1
applies: {tags: [linux]}
every: 60s
params:
  disk_warn: {type: number, unit: percent, default: 85, metric: disk,
    help: warn when a disk is this full; the default applies only with less than 200 GiB left}
  disk_crit: {type: number, unit: percent, default: 95, metric: disk,
    help: critical when a disk is this full; the default only warns with 50 GiB or more left}
  inodes_warn: {type: number, unit: percent, default: 85, metric: inodes, help: warn when this many inodes are used}
  inodes_crit: {type: number, unit: percent, default: 95, metric: inodes, help: critical when this many inodes are used}
  disk_limits: {type: map, of: number, unit: percent,
    help: mount points with their own critical limits; the warning comes 10 points earlier}
commands:
  df:
    argv: [/usr/bin/df, -PT]
    exits: [0, 1]
    read: lines
  inodes:
    argv: [/usr/bin/df, -PiT]
    exits: [0, 1]
    read: lines
facts: |
  # SOURCE TYPE SIZE USED FREE SHARE MOUNTPOINT. The source of a network share may contain blanks.
  def row: words as $w
    | first(range(5; $w | length) | select($w[.] == "-" or ($w[.] | endswith("%")))) as $share
    | {type: $w[$share - 4], size: ($w[$share - 3] | num), used: ($w[$share - 2] | num),
       free: ([$w[$share - 1] | num, 0] | max), mount: ($w[$share + 1:] | join(" "))};
  # The kernel's file systems, read-only images (those of AppImages too), snapshots, and container layers.
  def ignored: .type as $type | (["devtmpfs", "ramfs", "efivarfs", "squashfs", "erofs", "iso9660", "udf",
      "fuse.squashfuse", "fuse.squashfuse_ll", "fuse.snapfuse"] | . - [$type] != .)
    or (($type == "overlay" or $type == "fuse.fuse-overlayfs") and .mount != "/")
    or (.mount | startswith("/run/host/") or . == "/run/opsdeck-drill" or startswith("/run/credentials/") or startswith("/proc/") or startswith("/sys/")
      or startswith("/snap/") or startswith("/tmp/.mount_") or contains("/.zfs/snapshot/")
      or ((startswith("/var/lib/docker/") or startswith("/var/lib/containers/")) and test("/[0-9a-f]{12}")));
  # A tmpfs in these places was put there to hold data, as a disk is.
  def is_disk: .type != "tmpfs" or (.mount + "/" | startswith("/srv/") or startswith("/opt/") or startswith("/var/log/"));
  def counted: map(select(.used + .free > 0 and (ignored | not))
    | {is_disk: is_disk, usage: {mount, size, free, used: (.used / (.used + .free))}});
  def usage($disk): map(select(.is_disk == $disk).usage);
  # This runs for each host every minute, so each line is read once.
  (.df.value // []) as $lines | ($lines | map([row])) as $rows
  | ($rows | map(.[]) | counted) as $df | ([.inodes.value // [] | .[] | row] | counted) as $inodes
  | {disks: ($df | usage(true)), inodes: ($inodes | usage(true)),
   tmpfs: ($df | usage(false)), tmpfs_inodes: ($inodes | usage(false)),
   unread: [range(1; $lines | length) | select($rows[.] == []) | $lines[.]],
   no_mount: ([$params.disk_limits // {} | keys[]] - [$rows[][].mount | ., . + "/"]),
   errors: [.df.stderr, .inodes.stderr | lines[] | select(contains("df: "))
     | select(any(contains("/run/user/", "/gvfs", "/doc: "); .) | not)]}
rules:
  - when: .disks == []
    state: unknown
    say: '"df lists no disk"'
  - when: .errors != []
    state: unknown
    say: '"df skipped a file system: \(.errors[0])"'
  - when: .unread != []
    state: unknown
    say: '"cannot read this line of df: \(.unread[0])"'
  - when: .disks != [] and .no_mount != []
    state: warn
    say: '"disk_limits names \(.no_mount | join(", ")), where nothing is mounted"'
items: |
  def state($warn; $crit): if .used >= $crit / 100 then "crit" elif .used >= $warn / 100 then "warn" else "ok" end;
  def disk_state: ($params.disk_limits[.mount] // $params.disk_limits[.mount + "/"]) as $crit
    # A few percent of a large disk are a lot.
    | def gib_left($n): .free < $n * 1048576;
    if $crit then state($crit - 10; $crit)
      elif .used >= $params.disk_crit / 100 then
        if is_set($params; "disk_crit") or gib_left(50) then "crit" else "warn" end
      elif .used >= $params.disk_warn / 100 and (is_set($params; "disk_warn") or gib_left(200)) then "warn"
      else "ok" end;
  # With the same id, a lack of inodes is shown in the row of its disk.
  def row: {name: .mount, id: "\($params.name // ""):\(.mount)"};
  [.disks[], (.tmpfs[] | select(disk_state != "ok")) | row + {state: disk_state,
     used, size: (.size * 1024), free: (.free * 1024),
     text: "\(.used | percent) full, \(.free * 1024 | bytes_text) left"}]
  + [.inodes[], .tmpfs_inodes[] | row + {state: state($params.inodes_warn; $params.inodes_crit),
       text: "\(.used | percent) of the inodes used"} | select(.state != "ok")]
steps:
  - {guest: "{item}", do: resize, disk: "{item}"}
ok: '.disks | max_by(.used) | "the fullest disk is \(.mount): \(.used | percent) full, \(.free * 1024 | bytes_text) left"'
columns:
  - {name: used, unit: ratio, help: how full it is; the space reserved for root counts as used}
  - {name: size, unit: bytes, help: the size of the file system}
  - {name: free, unit: bytes, help: the space that is left for users other than root}
  - name: disk
    unit: ratio
    view: fleet
    position: 30
    value: '.disks | max_by(.used) | {value: .used, text: .mount}'
    help: the fullest disk, and where it is mounted
metrics:
  - {name: disk, unit: ratio, full: 1, value: '[.disks[] | {key: .mount, value: .used}] | from_entries'}
  - {name: free, unit: bytes, value: '[.disks[] | {key: .mount, value: (.free * 1024)}] | from_entries'}
  - {name: inodes, unit: ratio, full: 1, value: '[.inodes[] | {key: .mount, value: .used}] | from_entries'}
detect: {paths: [/usr/bin/df]}
