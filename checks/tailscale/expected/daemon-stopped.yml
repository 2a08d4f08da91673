state: crit
summary: tailscaled is not running
