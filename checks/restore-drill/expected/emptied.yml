state: crit
summary: "the record of drills has vanished: restore a backup, and record the date"
