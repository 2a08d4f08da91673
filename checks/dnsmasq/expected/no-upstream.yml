state: ok
summary: "dnsmasq 2.90 answers, 0 upstream servers"
