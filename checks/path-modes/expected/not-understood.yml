state: unknown
summary: the output of stat cannot be understood
