state: unknown
summary: "the read login may not list snapshots: check the mode of /dev/zfs"
