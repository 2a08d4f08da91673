state: warn
summary: 'missing jail postfix: it was there before; if it may be away, add an exception'
