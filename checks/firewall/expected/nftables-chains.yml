state: ok
summary: incoming traffic is filtered by nftables
