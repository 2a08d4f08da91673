state: crit
summary: "fw1 Ping: Down: Request timed out (ICMP error # 11010); fw1 Disk: Warning: 92 % used; fw1 Traffic: Unusual: more than usual (this check is untested)"
items:
  - name: fw1 Ping
    state: crit
    text: "Down: Request timed out (ICMP error # 11010)"
  - name: fw1 Disk
    state: warn
    text: "Warning: 92 % used"
  - name: fw1 HTTP
    state: ok
    text: "Down (Acknowledged): known"
  - name: fw1 Traffic
    state: warn
    text: "Unusual: more than usual"
metrics:
  down: 1.0
  warning: 2.0
