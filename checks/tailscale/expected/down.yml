state: crit
summary: "stopped: run tailscale up"
