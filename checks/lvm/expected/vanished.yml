state: crit
summary: 'missing volume group media: it was there before; if it may be away, add an exception'
