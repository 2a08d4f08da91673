state: warn
summary: 'no firewall: no rule drops or rejects incoming traffic'
