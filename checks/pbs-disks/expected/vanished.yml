state: warn
summary: 'missing sdx: it was there before; if it may be away, add an exception'
