state: crit
summary: "no SIP driver is loaded, so no SIP call works"
