state: crit
summary: 'missing md7: it was there before; if it may be away, add an exception'
