state: warn
summary: "no firewall: ufw is off; 1 not in the reference: +no firewall"
metrics:
  rules: 0.0
