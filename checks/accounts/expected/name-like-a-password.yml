state: drift
summary: "1 not in the reference: +eve account 1003 (unreadable line)"
