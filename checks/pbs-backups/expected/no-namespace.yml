state: crit
summary: "cannot find the backups: ENOENT: No such file or directory"
