state: ok
summary: "no failed attempts to use sudo or su in 24 hours, apart from 1 possible typo"
