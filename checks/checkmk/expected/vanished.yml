state: warn
summary: 'missing Mail queue: it was there before; if it may be away, add an exception'
