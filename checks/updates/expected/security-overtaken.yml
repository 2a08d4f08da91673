state: warn
summary: 1 security update is not installed
