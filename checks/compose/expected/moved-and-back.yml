state: crit
summary: 'wiki: runs here and on web2, where P-8 has started it: retire one of them'
