state: crit
summary: 'missing archive: it was there before; if it may be away, add an exception'
