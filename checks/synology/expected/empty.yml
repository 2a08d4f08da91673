state: unknown
summary: DSM lists no drives and no pools (this check is untested)
