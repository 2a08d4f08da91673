state: unknown
summary: "opsdeck-check may not list snapshots: check the mode of /dev/zfs"
