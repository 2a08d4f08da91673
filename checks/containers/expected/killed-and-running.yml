state: crit
summary: "event: a process was killed: out of memory; counter: a process was killed: out of memory; status: a process was killed: out of memory"
