state: unknown
summary: the API lists no tasks
