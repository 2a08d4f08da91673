state: warn
summary: 'no firewall: ufw is on, but allows incoming traffic by default'
