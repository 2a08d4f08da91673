state: warn
summary: "6 failed attempts to use sudo or su in 24 hours: luna (command not allowed, failed su, no password given, wrong password)"
