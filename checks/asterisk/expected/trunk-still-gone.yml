state: crit
summary: 'missing registration provider: it was there before; if it may be away, add an exception'
