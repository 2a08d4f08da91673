state: unknown
summary: "status, dns: exit status 1: sudo: /usr/local/bin/pihole: command not found"
