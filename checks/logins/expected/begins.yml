state: drift
summary: "1 not in the reference: +eve it"
