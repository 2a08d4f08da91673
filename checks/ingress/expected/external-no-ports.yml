state: ok
summary: "1 ingress, all with an address and ready endpoints"
