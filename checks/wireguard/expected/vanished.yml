state: crit
summary: 'missing wg7: it was there before; if it may be away, add an exception'
