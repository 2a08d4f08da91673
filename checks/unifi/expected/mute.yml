state: unknown
summary: the device reports no status (this check is untested)
