state: ok
summary: "1 secret in 1 compose file"
