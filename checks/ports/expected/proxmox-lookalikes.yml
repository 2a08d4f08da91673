state: drift
summary: "3 not in the reference: +tcp any 5900 termproxy; +tcp loopback 4444 vncterm; +tcp loopback 5901 nc"
