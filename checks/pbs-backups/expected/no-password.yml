state: unknown
summary: "cannot list the snapshots: unable to read \"/etc/opsdeck/pbs\" - No such file or directory (os error 2)"
