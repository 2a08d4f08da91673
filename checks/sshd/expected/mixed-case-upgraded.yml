state: ok
summary: 10 settings as in the reference
