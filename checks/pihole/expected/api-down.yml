state: unknown
summary: "cannot ask its API: see /var/log/pihole/webserver.log"
