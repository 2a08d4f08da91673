state: warn
summary: "a process: killed: out of memory"
