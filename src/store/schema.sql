-- The tables of the store. Each change needs a migration: see schema.h.

-- Enums are stored by name, lists of names as lines, metrics and items as pack.h describes. For
-- `held`, `streak`, `need` and the ids of findings see finding.c. A host's `seq` is the sequence
-- number of the last write to it or its findings (snapshot.c); `number` and `folded` are for
-- series.c.
--
--   checks     the accepted checks         finding    findings, without their large columns
--   detail     facts and diff of findings  sample     the latest output of each check
--   series     metrics                     point      their values by the hour and day
--   reading    their values by the minute
--   transition changes of state            proposal_text  the large columns of proposals
--   counter    last numbers given out      meta       what store_set wrote
CREATE TABLE meta (
	name TEXT PRIMARY KEY,
	value TEXT NOT NULL
);

CREATE TABLE counter (
	name TEXT PRIMARY KEY,
	n INTEGER NOT NULL
);

CREATE TABLE host (
	name TEXT PRIMARY KEY,
	pos INTEGER NOT NULL,
	address TEXT,
	transport TEXT,
	tags TEXT,
	groups TEXT,
	state TEXT NOT NULL,
	checked INTEGER NOT NULL,
	since_ms INTEGER NOT NULL,
	at_ms INTEGER NOT NULL,
	error TEXT,
	behind TEXT,
	seq INTEGER NOT NULL DEFAULT 0,
	number INTEGER UNIQUE,
	folded INTEGER NOT NULL,
	guest TEXT
);
CREATE INDEX host_folded ON host(folded);
CREATE INDEX host_pos ON host(pos);
CREATE INDEX host_behind ON host(behind);
CREATE INDEX host_seq ON host(seq);

CREATE TABLE checks (
	name TEXT PRIMARY KEY,
	title TEXT,
	runbook TEXT,
	pane TEXT,
	has_logs INTEGER NOT NULL,
	view_name TEXT,
	columns TEXT,
	steps TEXT,
	params TEXT,
	roles INTEGER
);

CREATE TABLE finding (
	id INTEGER PRIMARY KEY,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	held INTEGER NOT NULL,
	state TEXT NOT NULL,
	cond TEXT NOT NULL,
	summary TEXT,
	metrics TEXT,
	items TEXT,
	added INTEGER NOT NULL,
	removed INTEGER NOT NULL,
	fingerprint TEXT,
	at_ms INTEGER NOT NULL,
	since_ms INTEGER NOT NULL,
	valid_until_ms INTEGER NOT NULL,
	every_ms INTEGER NOT NULL,
	streak INTEGER NOT NULL DEFAULT 0,
	need INTEGER NOT NULL DEFAULT 0,
	cause TEXT,
	judged TEXT,
	excepted TEXT,
	host_values TEXT,
	after_change INTEGER,
	UNIQUE(host, held, check_name)
);
CREATE INDEX finding_pending ON finding(at_ms) WHERE held=1;

CREATE TABLE detail (
	id INTEGER PRIMARY KEY REFERENCES finding ON DELETE CASCADE,
	causes TEXT,
	silence_ended TEXT,
	diff TEXT,
	facts TEXT
);

CREATE TABLE sample (
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	pos INTEGER NOT NULL,
	at_ms INTEGER NOT NULL,
	command TEXT,
	status TEXT NOT NULL,
	exit_status INTEGER NOT NULL,
	truncated INTEGER NOT NULL,
	duration_ms INTEGER NOT NULL,
	note TEXT,
	out BLOB,
	err BLOB,
	PRIMARY KEY(host, check_name, pos)
);

CREATE TABLE transition (
	id INTEGER PRIMARY KEY,
	at_ms INTEGER NOT NULL,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	was TEXT NOT NULL,
	became TEXT NOT NULL,
	summary TEXT,
	cause TEXT
);
CREATE INDEX transition_host ON transition(host, check_name, id);
CREATE INDEX transition_chk ON transition(check_name, id);
CREATE INDEX transition_ok ON transition(at_ms) WHERE became='ok';

-- What hosts have logged: logins, upgrades, boots, new images, commits of checkouts (event.c).
CREATE TABLE event (
	id INTEGER PRIMARY KEY,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	at_ms INTEGER NOT NULL,
	text TEXT NOT NULL,
	UNIQUE(host, check_name, at_ms, text)
);

CREATE TABLE doc (
	kind TEXT NOT NULL,
	name TEXT NOT NULL,
	text TEXT NOT NULL,
	PRIMARY KEY(kind, name)
);

-- All accepted commits (log.c). `paths` is NULL until the server has listed them.
CREATE TABLE log (
	pos INTEGER PRIMARY KEY,
	id TEXT NOT NULL,
	author TEXT,
	subject TEXT,
	body TEXT,
	at_ms INTEGER NOT NULL,
	paths TEXT
);
CREATE INDEX log_id ON log(id);
CREATE INDEX log_unlisted ON log(pos) WHERE paths IS NULL;

CREATE TABLE sweep (
	id INTEGER PRIMARY KEY,
	started_ms INTEGER NOT NULL,
	ended_ms INTEGER NOT NULL,
	hosts_total INTEGER NOT NULL,
	hosts_done INTEGER NOT NULL
);

CREATE TABLE proposal (
	n INTEGER PRIMARY KEY,
	title TEXT,
	proposer TEXT,
	runbook TEXT,
	plan TEXT,
	state TEXT NOT NULL,
	hosts TEXT,
	created_ms INTEGER NOT NULL,
	expires_ms INTEGER NOT NULL,
	moved_ms INTEGER NOT NULL,
	note TEXT,
	commit_id TEXT,
	question INTEGER NOT NULL,
	full_id TEXT,
	proposer_uid INTEGER NOT NULL,
	shown TEXT,
	verdict TEXT,
	decision TEXT,
	outcome TEXT
);

CREATE TABLE proposal_text (
	n INTEGER PRIMARY KEY,
	reason TEXT,
	source TEXT,
	binding TEXT,
	review TEXT
);
CREATE INDEX proposal_state ON proposal(state, n);

CREATE TABLE step_run (
	id INTEGER PRIMARY KEY,
	proposal INTEGER NOT NULL,
	phase TEXT NOT NULL,
	idx INTEGER NOT NULL,
	host TEXT NOT NULL,
	title TEXT,
	state TEXT,
	exit_status INTEGER NOT NULL,
	started_ms INTEGER NOT NULL,
	ended_ms INTEGER NOT NULL,
	output TEXT,
	UNIQUE(proposal, phase, idx, host)
);

CREATE TABLE audit (
	seq INTEGER PRIMARY KEY,
	at_ms INTEGER NOT NULL,
	who TEXT,
	uid INTEGER NOT NULL,
	role TEXT,
	request TEXT,
	subject TEXT,
	allowed INTEGER NOT NULL,
	detail TEXT,
	hash TEXT NOT NULL UNIQUE
);

-- History of metrics (series.c). Times are in epoch seconds. A series has the last value of its
-- points, and if it can be full, the lowest of the 14 days before that.
CREATE TABLE series (
	id INTEGER PRIMARY KEY,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	name TEXT NOT NULL,
	unit TEXT,
	full REAL NOT NULL,
	last REAL,
	last_at INTEGER,
	low REAL,
	UNIQUE(host, check_name, name)
);

CREATE TABLE point (
	series INTEGER NOT NULL REFERENCES series ON DELETE CASCADE,
	tier INTEGER NOT NULL,
	at INTEGER NOT NULL,
	low REAL,
	high REAL,
	last REAL,
	PRIMARY KEY(series, tier, at)
) WITHOUT ROWID;

CREATE TABLE reading (
	id INTEGER PRIMARY KEY,
	data BLOB NOT NULL
);

-- Silences and exceptions (silence.c). `silenced` lists what those in force
-- cover; an empty `check_name` means all checks. Where exceptions cover causes of a finding, the
-- finding's `excepted` lists these, and `judged` is the state that the check gave. A silence of hosts
-- has not begun while its `due_ms` is before its `until_ms`.
CREATE TABLE silence (
	id INTEGER PRIMARY KEY,
	kind TEXT NOT NULL,
	key TEXT UNIQUE,
	state TEXT,
	who TEXT,
	reason TEXT NOT NULL,
	from_ms INTEGER NOT NULL,
	until_ms INTEGER NOT NULL,
	due_ms INTEGER NOT NULL,
	ended TEXT,
	causes TEXT,
	items TEXT,
	checks TEXT,
	tags TEXT,
	hosts TEXT
);
CREATE INDEX silence_due ON silence(due_ms) WHERE ended IS NULL;
CREATE INDEX silence_kind ON silence(kind) WHERE ended IS NULL;

CREATE TABLE silenced (
	host TEXT NOT NULL,
	kind TEXT NOT NULL,
	check_name TEXT NOT NULL,
	silence INTEGER NOT NULL,
	PRIMARY KEY(host, kind, check_name, silence)
) WITHOUT ROWID;
CREATE INDEX silenced_by ON silenced(silence);

-- Messages that wait for delivery, and the channels whose last try failed (outbox.c).
CREATE TABLE outbox (
	pos INTEGER PRIMARY KEY,
	channel TEXT NOT NULL,
	message TEXT NOT NULL
);
CREATE INDEX outbox_channel ON outbox(channel, pos);

CREATE TABLE channel (
	name TEXT PRIMARY KEY,
	failures INTEGER NOT NULL,
	error TEXT NOT NULL,
	refused TEXT,
	until_ms INTEGER NOT NULL
);

-- What was reported, and windows of expected change, in which check_name '' means all (alert.c).
CREATE TABLE alert (
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	began_ms INTEGER,
	reported TEXT,
	emergency INTEGER,
	flapping INTEGER,
	silenced INTEGER,
	channels TEXT NOT NULL,
	outage TEXT,
	alarm1_ms INTEGER,
	alarm2_ms INTEGER,
	alarm3_ms INTEGER,
	remind_ms INTEGER,
	trend TEXT,
	trend_ms INTEGER,
	confirmed_ms INTEGER,
	items TEXT NOT NULL DEFAULT '',
	items_ms INTEGER,
	PRIMARY KEY(host, check_name)
) WITHOUT ROWID;

CREATE TABLE expected (
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	cause TEXT NOT NULL,
	approver TEXT,
	proposal TEXT,
	from_ms INTEGER NOT NULL,
	until_ms INTEGER NOT NULL,
	PRIMARY KEY(host, check_name, cause)
) WITHOUT ROWID;

-- Automatic changes (auto.h). `n` is the number of the proposal.
CREATE TABLE auto_case (
	n INTEGER NOT NULL,
	host TEXT NOT NULL,
	object TEXT NOT NULL,
	kind TEXT NOT NULL,
	at_ms INTEGER NOT NULL,
	PRIMARY KEY(n, host, object)
);

CREATE TABLE auto_grant (
	n INTEGER PRIMARY KEY,
	rule TEXT NOT NULL,
	basis TEXT NOT NULL,
	at_ms INTEGER NOT NULL,
	stop TEXT
);

-- The last bad result that `fail_after` kept off the screen.
CREATE TABLE blip (
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	state TEXT NOT NULL,
	summary TEXT,
	from_ms INTEGER,
	until_ms INTEGER,
	PRIMARY KEY(host, check_name)
) WITHOUT ROWID;

-- What proposals are about, notes, and the answers and starts of agents.
CREATE TABLE topic (
	proposal INTEGER NOT NULL,
	kind TEXT NOT NULL,
	name TEXT NOT NULL,
	PRIMARY KEY(proposal, kind, name)
) WITHOUT ROWID;
CREATE INDEX topic_name ON topic(kind, name);

CREATE TABLE note (
	name TEXT PRIMARY KEY,
	hosts TEXT NOT NULL,
	checks TEXT NOT NULL,
	until_ms INTEGER NOT NULL,
	text TEXT NOT NULL
);

CREATE TABLE answer (
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	who TEXT NOT NULL,
	question TEXT NOT NULL,
	text TEXT,
	problem TEXT,
	at_ms INTEGER NOT NULL,
	PRIMARY KEY(host, check_name)
);

CREATE TABLE agent_start (
	at_ms INTEGER NOT NULL,
	host TEXT NOT NULL,
	check_name TEXT NOT NULL,
	cause TEXT NOT NULL,
	counts INTEGER NOT NULL
);

-- Only a mirror has sites, and proposals with a `full_id` (sites/mirror.h).
CREATE TABLE site (
	name TEXT PRIMARY KEY,
	own INTEGER NOT NULL,
	swept_ms INTEGER NOT NULL,
	every_ms INTEGER NOT NULL,
	problem TEXT,
	version INTEGER NOT NULL,
	fleet_version INTEGER NOT NULL,
	proposals_version INTEGER NOT NULL,
	transition INTEGER NOT NULL,
	transition_id INTEGER NOT NULL,
	transition_ms INTEGER NOT NULL
);
