state: unknown
summary: DSM refused to report its storage (error 105) (this check is untested)
