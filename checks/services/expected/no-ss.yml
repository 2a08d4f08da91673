state: unknown
summary: "listeners: ss: not found"
