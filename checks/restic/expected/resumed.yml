state: warn
summary: "exception for nas:/etc: the series has good backups again: remove the exception, which would hide its next failure"
