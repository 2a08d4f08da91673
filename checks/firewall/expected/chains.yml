state: ok
summary: incoming traffic is filtered by iptables
