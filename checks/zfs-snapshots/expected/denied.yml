state: unknown
summary: "the look login may not list snapshots: check the mode of /dev/zfs"
