state: warn
summary: "vzdump: failed: job errors"
