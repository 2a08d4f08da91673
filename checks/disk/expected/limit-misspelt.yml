state: warn
summary: "disk_limits names /dta, where nothing is mounted"
