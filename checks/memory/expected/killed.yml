state: crit
summary: "shop.service: restarted, probably after it was killed: out of memory; php.service: a process was killed: out of memory"
