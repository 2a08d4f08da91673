state: ok
summary: "1 failed login in 24 hours"
