state: warn
summary: nftables filters only IPv4, not IPv6
