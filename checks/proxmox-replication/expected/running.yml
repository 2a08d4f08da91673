state: warn
summary: "301-0: running for more than 24 h; 302-0: running for more than 24 h; 303-0: last sync more than 24 h ago"
