state: ok
summary: "MISP 2.5.1, background jobs are turned off"
