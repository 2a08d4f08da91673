state: crit
summary: "php.service: a process was killed: out of memory"
