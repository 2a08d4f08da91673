state: warn
summary: iptables filters only IPv4, not IPv6
