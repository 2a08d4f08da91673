state: warn
summary: '1 failed attempt to use sudo or su in 24 hours: alice (wrong password)'
