state: drift
summary: "1 missing: -no firewall"
