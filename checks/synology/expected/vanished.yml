state: crit
summary: 'missing Drive 7: it was there before; if it may be away, add an exception (this check is untested)'
