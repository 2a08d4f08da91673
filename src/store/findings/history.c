#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "store/internal.h"

int store_sweep_start(struct store *s, int hosts, struct err *e)
{
	return write_run(s,
		"INSERT INTO sweep(started_ms, ended_ms, hosts_total, hosts_done)"
		" VALUES(?, 0, ?, 0)",
		DB_ARGS(db_int(clock_wall(s->clock)), db_int(hosts)), e);
}

int store_sweep_progress(struct store *s, int done, struct err *e)
{
	return write_run(s, "UPDATE sweep SET hosts_done=?1 WHERE ended_ms=0 AND hosts_done<>?1",
		DB_ARGS(db_int(done)), e);
}

int store_sweep_end(struct store *s, int done, struct err *e)
{
	/* max() avoids ended_ms = 0 ("still running"), even if the clock was set back. */
	return write_run(s,
		"UPDATE sweep SET ended_ms=max(?, started_ms, 1), hosts_done=? WHERE ended_ms=0",
		DB_ARGS(db_int(clock_wall(s->clock)), db_int(done)), e);
}

#define DAY_MS ((int64_t)86400 * 1000)
#define PRUNE_MAX 20000 /* maximum rows deleted per call, since the server is blocked meanwhile */
#define PRUNE_EVERY_MS 3600000
#define CLOCK_STEP_MS (7 * DAY_MS)
#define SILENCES_MS (30 * DAY_MS) /* an expired silence comes back if the clock was ahead */
#define SWEEPS_MAX 1000
#define PROPOSALS_MS (365 * DAY_MS)
#define PROPOSALS_MIN 500	/* number of newest proposals that are kept regardless of age */
#define SERIES_MS (90 * DAY_MS) /* retention of a metric after its last value */

/* Run a DELETE on the rows of old, finished proposals, unless git still lacks their record.
 * `delete` is the statement up to "IN". */
static int delete_proposals(struct store *s, const char *delete, int64_t now, struct err *e)
{
	CLEANUP(buf_finish) struct buf sql = {0};

	buf_addf(&sql, "%s IN (SELECT n FROM proposal WHERE (0", delete);
	for (int i = 0; i < PROPOSAL_STATE_COUNT; i++)
		if (proposal_state_is_final(i))
			buf_addf(&sql, " OR state='%s'%s", proposal_state_name(i),
				proposal_state_needs_record(i) ? " AND commit_id<>''" : "");
	buf_adds(&sql, ") AND moved_ms<? AND n<=(SELECT max(n) FROM proposal)-?)");
	return db_run(
		s->db, sql.data, DB_ARGS(db_int(now - PROPOSALS_MS), db_int(PROPOSALS_MIN)), e);
}

/* Delete what refers to a host or proposal that no longer exists. */
static int delete_orphans(struct store *s, struct err *e)
{
	static const char *const sql[] = {
		"DELETE FROM answer WHERE host NOT IN (SELECT name FROM host)",
		"DELETE FROM expected WHERE host NOT IN (SELECT name FROM host)",
		("DELETE FROM meta WHERE name GLOB 'halted P-*'"
		 " AND name NOT IN (SELECT 'halted P-' || n FROM proposal)"),
		("DELETE FROM meta WHERE name GLOB 'offers-budget *'"
		 " AND name NOT IN (SELECT 'offers-budget ' || name FROM host)"),
		("DELETE FROM meta WHERE name GLOB 'offers *' AND substr(name, 8,"
		 " instr(substr(name, 8), ' ') - 1) NOT IN (SELECT name FROM host)"),
	};

	for (size_t i = 0; i < sizeof sql / sizeof *sql; i++)
		if (db_run(s->db, sql[i], DB_NONE, e) != 0)
			return -1;
	return 0;
}

/* Delete old history, but keep the newest state change, so that SQLite does not reuse the id. */
static int prune(struct store *s, int64_t now, struct err *e)
{
	if (db_run(s->db,
		    "DELETE FROM transition WHERE id IN (SELECT id FROM transition WHERE at_ms<?"
		    " OR id<=(SELECT max(id) FROM transition)-? ORDER BY id LIMIT ?)"
		    " AND id<(SELECT max(id) FROM transition)",
		    DB_ARGS(db_int(now - TRANSITIONS_MS), db_int(TRANSITIONS_MAX),
			    db_int(PRUNE_MAX)),
		    e) != 0 ||
		db_run(s->db,
			"DELETE FROM sweep WHERE id<=(SELECT max(id) FROM sweep)-? AND ended_ms<>0",
			DB_ARGS(db_int(SWEEPS_MAX)), e) != 0 ||
		db_run(s->db, "DELETE FROM series WHERE last IS NULL AND last_at<?",
			DB_ARGS(db_int((now - SERIES_MS) / 1000)), e) != 0 ||
		db_run(s->db,
			"DELETE FROM event WHERE at_ms<? AND host NOT IN (SELECT name FROM host)",
			DB_ARGS(db_int(now - TRANSITIONS_MS)), e) != 0 ||
		db_run(s->db, "DELETE FROM silence WHERE ended IS NOT NULL AND until_ms<?",
			DB_ARGS(db_int(now - SILENCES_MS)), e) != 0 ||
		delete_proposals(s, "DELETE FROM auto_case WHERE n", now, e) != 0 ||
		delete_proposals(s, "DELETE FROM auto_grant WHERE n", now, e) != 0 ||
		delete_proposals(s, "DELETE FROM proposal_text WHERE n", now, e) != 0 ||
		delete_proposals(s, "DELETE FROM topic WHERE proposal", now, e) != 0 ||
		delete_proposals(s, "DELETE FROM step_run WHERE proposal", now, e) != 0 ||
		delete_proposals(s, "DELETE FROM proposal WHERE n", now, e) != 0 ||
		delete_orphans(s, e) != 0)
		return -1;
	return write_audit_pruned(s, now, PRUNE_MAX, e);
}

/* A wrong clock must not erase the history. So ages count up to a stored time, which follows the
 * clock at no more than twice its speed, and by no more than CLOCK_STEP_MS at once. */
static int prune_by_trusted_time(struct store *s, int64_t now, int64_t last, struct err *e)
{
	int64_t step = 2 * llabs(now - last), trusted;

	if (step > CLOCK_STEP_MS)
		step = CLOCK_STEP_MS;
	if (db_one_int(&trusted, last, s->db,
		    "SELECT max(n-?1, min(n+?1, ?2)) FROM counter WHERE name='trusted_time'",
		    DB_ARGS(db_int(step), db_int(now)), e) != 0 ||
		db_run(s->db, "REPLACE INTO counter VALUES('pruned', ?), ('trusted_time', ?)",
			DB_ARGS(db_int(now), db_int(trusted)), e) != 0)
		return -1;
	return prune(s, trusted < now ? trusted : now, e);
}

int store_prune(struct store *s, struct err *e)
{
	int64_t now = clock_wall(s->clock), last;

	/* The time is in the store, because a server that runs on demand seldom lives an hour. */
	if (db_one_int(&last, 0, s->db, "SELECT n FROM counter WHERE name='pruned'", DB_NONE, e) !=
		0)
		return -1;
	if (llabs(now - last) < PRUNE_EVERY_MS)
		return 0;
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, prune_by_trusted_time(s, now, last, e), e);
}
