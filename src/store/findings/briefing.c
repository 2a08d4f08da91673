#include "config.h"

#include "store/findings/briefing.h"

#include "base/mem.h"
#include "store/internal.h"
#include "store/past.h"

int reader_recovered(
	struct reader *r, int64_t since_ms, struct finding **out, size_t *n, struct err *e)
{
	struct db_rows *q;
	size_t cap = 0;

	*out = NULL;
	*n = 0;
	q = db_query(reader_db(r, e),
		"SELECT j.host, j.check_name, t.became, t.summary,"
		" (SELECT min(at_ms) FROM transition WHERE host=j.host AND check_name=j.check_name"
		" AND id>(SELECT ifnull(max(id), 0) FROM transition WHERE host=j.host"
		" AND check_name=j.check_name AND id<t.id AND became IN ('ok', 'excepted'))),"
		" j.since_ms"
		" FROM (SELECT DISTINCT host, check_name FROM transition"
		" INDEXED BY transition_ok WHERE became='ok' AND at_ms>?1)"
		" CROSS JOIN finding j USING(host, check_name)"
		" JOIN transition t ON t.id=(SELECT id FROM transition WHERE host=j.host"
		" AND check_name=j.check_name ORDER BY id DESC LIMIT 1 OFFSET 1)"
		" WHERE j.held=0 AND j.state='ok' AND j.since_ms>?1"
		" AND t.became NOT IN ('ok', 'excepted')"
		" UNION ALL SELECT host, check_name, state, summary, from_ms, until_ms "
		"FROM blip"
		" WHERE until_ms>?1",
		DB_ARGS(db_int(since_ms)), e);
	while (db_next(q, e))
		*ARR_ADD(*out, *n, cap) = (struct finding){.host = db_col_dup(q, 0),
			.check = db_col_dup(q, 1),
			.state = row_state(q, 2),
			.summary = db_col_dup(q, 3),
			.since_ms = db_col_int(q, 4),
			.at_ms = db_col_int(q, 5)};
	return db_end(q);
}

int reader_rising(struct reader *r, int64_t since_ms, size_t limit, struct strs *out, struct err *e)
{
	return read_strs(out, reader_db(r, e),
		"SELECT host || ' ' || check_name, max((last - low) / (full - last)) AS rise"
		" FROM series NOT INDEXED WHERE last<full AND last>low AND last_at>=?"
		" GROUP BY host, check_name ORDER BY rise DESC LIMIT ?",
		DB_ARGS(db_int(since_ms / 1000), db_int((int64_t)limit)), e);
}

/* A snapshot keeps only the latest proposals with a commit, and the latest without. A night can
 * have more. */
bool snapshot_may_lack_proposals(const struct snapshot *s, int64_t since_ms)
{
	bool has_newer[2] = {}, has_older[2] = {};

	for (const struct snap_proposal *p = s->proposals;
		p && p < s->proposals + s->proposal_count; p++)
		if (proposal_state_is_final(p->state))
			(p->moved_ms > since_ms ? has_newer : has_older)[p->commit != NULL] = true;
	return s->proposals_omitted &&
	       ((has_newer[0] && !has_older[0]) || (has_newer[1] && !has_older[1]));
}

int reader_proposals_since(struct reader *r, struct snapshot *s, int64_t since_ms, struct err *e)
{
	return snapshot_may_lack_proposals(s, since_ms) ? reader_all_proposals(r, s, e) : 0;
}
