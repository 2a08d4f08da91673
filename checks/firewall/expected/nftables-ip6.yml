state: warn
summary: nftables filters only IPv6, not IPv4
