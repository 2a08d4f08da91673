state: drift
summary: "1 not in the reference: +vera 203.0.113.77"
