title: Mounts
about: >
  File systems from /etc/fstab that are not mounted, network and FUSE mounts that hang, and disks that became read-only,
  which the kernel does after disk errors.
system: Mounts
list: 1
applies: {tags: [linux]}
every: 5m
params:
  mounts: {type: list, help: "mount points that must exist in addition to those in fstab"}
  mounts_read_only: {type: list, help: mount points that are read-only on purpose}
commands:
  findmnt:
    argv: [/usr/bin/findmnt, -J, -o, "TARGET,SOURCE,FSTYPE,OPTIONS,VFS-OPTIONS"]
    present: /usr/bin/findmnt
    read: json
  proc:
    argv: [/usr/bin/cat, /proc/self/mounts]
    read: lines
  fstab:
    argv: [/usr/bin/cat, /etc/fstab]
    optional: true
    read: {type: lines, empty: true}
  probe:
    script: probe.sh
    optional: true
    timeout: 20s
    read: {type: lines, empty: true}
facts: |
  def unescape: split("\\040") | join(" ");
  def no_slash: if . == "/" then . else rtrimstr("/") end;
  def mounted: if .findmnt.status == "absent"
    then .proc.value | list[] | words | {target: (.[1] | unescape), source: .[0], fstype: .[2], options: .[3]}
    else .findmnt.value | .. | objects | select(.target) end;
  def fstab: .fstab.value | list[] | trim | select(startswith("#") | not) | words
    | select(.[1] // "" | startswith("/"))
    | {target: (.[1] | unescape | no_slash), fstype: .[2], options: (.[3] // "")};
  def has_option(names): IN(.options | split(",") | .[]; names);
  # SOURCE[DIR] is a bind mount, or a btrfs subvolume.
  def device: .source // "" | split("[")[0];
  def is_local: .fstype | IN("ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "jfs", "bcachefs", "vfat", "exfat");
  def is_storage: is_local or (.fstype | IN("zfs", "nfs", "nfs4", "cifs"));
  # Any account can mount FUSE on a directory of its own, and choose the source. It cannot choose another type.
  def is_of_account: (.fstype | split(".")[0]) == "fuse" and (has_option("user_id=0") | not);
  # After errors, the kernel makes a local file system read-only in all its mounts, and leaves their own (VFS) options
  # as they were. It never does so with ZFS, tmpfs or a share, which count only where they are $required.
  def became_read_only($mounts; $required): device as $device | .fstype as $type
    | if has_option("emergency_ro") then true
      # The source of these is only a label, which unrelated mounts share.
      elif .fstype | IN("tmpfs", "ramfs") then has_option("ro") and (.target | IN($required[]))
      elif has_option("ro") and is_storage | not then false
      elif any($mounts[]; .fstype == $type and device == $device and has_option("rw"))
        or (.fstype == "zfs" and ($device | contains("@"))) then false
      elif .target | IN($required[]) then true
      elif is_local | not then false
      elif .["vfs-options"] then .["vfs-options"] | startswith("rw")
      else (.fstype == "btrfs" or .source == $device)
        and (any(.target | startswith("/run/", "/snap/", "/sys/", "/proc/", "/var/lib/kubelet/"); .) | not) end;
  [mounted] as $mounts | [fstab] as $fstab | [$mounts[].target] as $mounted
  | ["/", ($fstab[] | select(has_option("bind", "rbind") | not) | .target)] as $required
  | {mounts: ($mounts | length), read: any(.findmnt, .proc; .status == "ran"), fstab: (.fstab.status == "ran"),
     read_only: ([$mounts[] | select(became_read_only($mounts; $required)) | .target]
       - [$fstab[] | select(has_option("ro")) | .target] - ($params.mounts_read_only | list | map(no_slash))
       | unique),
     missing: [$fstab[] | select((.target | IN($mounted[])) or has_option("noauto", "x-systemd.automount") | not)
       | {target, nofail: has_option("nofail")}],
     covered: ([$mounts[] | select(is_of_account) | .target
       | select(IN($fstab[], $mounts[] | select(is_storage) | .target))] | unique),
     dead: ([.probe.value | list[] | words | {target: (.[0] | unescape), why: (.[1:] | join(" "))}] | unique_by(.target)),
     probe_failed: (.probe.exit > 0)}
  | .wanted = ($params.mounts | list | map(no_slash)) - $mounted - [.missing[].target]
items: |
  [select(.mounts > 0)
   | (.read_only[] | {name: .} + crit("read-only, but not in fstab: look for disk errors")),
     (.missing[] | {name: .target} + if .nofail then warn("not mounted") else crit("not mounted") end),
     (.wanted[] | {name: .} + crit("not mounted")),
     (.covered[] | {name: .} + warn("an account's FUSE mount hides it from the checks: unmount that")),
     (.dead[] | {name: .target} + crit(.why))]
rules:
  - when: .read and .mounts == 0
    state: unknown
    say: '"the list of mounts cannot be understood"'
  - when: .probe_failed
    state: unknown
    say: '"could not test whether the network and FUSE mounts answer"'
ok: '"\(if .fstab then "everything in fstab is mounted, " else "" end)no disk became read-only"'
metrics:
  - {name: mounts, unit: count, value: .mounts}
detect: {paths: [/etc/fstab]}
