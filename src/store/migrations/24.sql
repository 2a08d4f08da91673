-- What hosts have logged. The next sweep fills it.
CREATE TABLE event (
	id INTEGER PRIMARY KEY,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	at_ms INTEGER NOT NULL,
	text TEXT NOT NULL,
	UNIQUE(host, check_name, at_ms, text)
);

-- The log now has all commits. The server adds the older ones when it starts.
CREATE INDEX log_id ON log(id);
CREATE INDEX log_unlisted ON log(pos) WHERE paths IS NULL;
