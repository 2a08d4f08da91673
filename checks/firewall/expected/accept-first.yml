state: warn
summary: "no firewall: no rule drops or rejects incoming traffic; 1 not in the reference: +no firewall"
