state: crit
summary: the DNS service is not running
