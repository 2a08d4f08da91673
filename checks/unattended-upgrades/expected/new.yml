state: ok
summary: "on, and has not run yet"
