state: unknown
summary: "the record of drills cannot be read: is it readable for opsdeck-check?"
