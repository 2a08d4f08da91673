state: crit
summary: "cannot find the datastores: No such file or directory (os error 2)"
