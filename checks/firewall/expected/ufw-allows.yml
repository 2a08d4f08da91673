state: warn
summary: "no firewall: ufw is on, but allows incoming traffic by default; 1 not in the reference: +no firewall"
