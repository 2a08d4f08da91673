state: crit
summary: "Write below /usr: critical"
