state: crit
summary: memory 98% used, 20 MiB left
