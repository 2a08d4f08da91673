state: warn
summary: "no job backs up 102, 103"
