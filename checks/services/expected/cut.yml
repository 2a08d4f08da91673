state: unknown
summary: "host: cannot be read: line 1: host:1:29: premature end of input near '\"net'"
