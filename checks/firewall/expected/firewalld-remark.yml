state: warn
summary: "no firewall: firewalld is not running; 1 not in the reference: +no firewall"
metrics:
  rules: 0.0
