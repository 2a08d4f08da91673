state: unknown
summary: the list of jobs cannot be understood
