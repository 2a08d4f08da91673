state: warn
summary: "4 failed attempts to use sudo or su in 24 hours: ? (failed su), eve (wrong password)"
