state: unknown
summary: the list of mounts cannot be understood
