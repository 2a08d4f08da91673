state: crit
summary: 'missing cluster branch: it was there before; if it may be away, add an exception'
