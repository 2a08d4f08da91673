state: crit
summary: load above 4 per CPU for 15 minutes (2 CPUs)
