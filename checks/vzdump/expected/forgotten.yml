state: warn
summary: "guest 310: never backed up on this node; guest 311: never backed up on this node"
