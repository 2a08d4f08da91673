state: crit
summary: 'missing disk 4 of md9: it was there before; if it may be away, add an exception'
