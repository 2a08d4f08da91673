state: crit
summary: "no log and no archive from vzdump: does it run on this node?"
