state: drift
summary: "1 not in the reference, 1 missing: -node:8920 400 network; +node:8920 not-http network"
