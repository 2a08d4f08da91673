state: warn
summary: "4 failed attempts to use sudo or su in 24 hours: eve (wrong password), u1 (wrong password), u2 (wrong password)"
