#include "config.h"

#include "base/mem.h"
#include "store/internal.h"

int write_transition(struct store *s, const struct finding *f, enum finding_state from,
	const char *cause, struct err *e)
{
	log_line(s->log, LOG_LEVEL_DEBUG, "%s: finding %s changes from %s to %s: %s", f->host,
		f->check, finding_state_name(from), finding_state_name(f->state),
		f->summary ? f->summary : "");
	return db_run(s->db,
		"INSERT INTO transition(at_ms, host, check_name, was, became, summary, cause)"
		" VALUES(?1, ?2, ?3, ?4, ?5, ?6, coalesce(?7, (SELECT cause FROM expected"
		" WHERE host=?2 AND check_name IN ('', ?3) AND from_ms<=?1 AND ?1<until_ms"
		" ORDER BY until_ms DESC)))",
		DB_ARGS(db_int(f->at_ms), db_text(f->host), db_text(f->check),
			db_text(finding_state_name(from)), db_text(finding_state_name(f->state)),
			db_text(f->summary), db_text(cause)),
		e);
}

/* Query the state changes. Each filter has its own SQL statement, so that an index is used. */
static struct db_rows *query_history(
	struct db *d, const char *host, const char *check, int64_t limit, struct err *e)
{
	if (host != NULL && check != NULL)
		return db_query(d,
			"SELECT " TRANSITION_COLS " FROM transition WHERE host=? AND check_name=?"
			" ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(host), db_text(check), db_int(limit)), e);
	if (host != NULL)
		return db_query(d,
			"SELECT " TRANSITION_COLS
			" FROM transition WHERE host=? ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(host), db_int(limit)), e);
	if (check != NULL)
		return db_query(d,
			"SELECT " TRANSITION_COLS
			" FROM transition WHERE check_name=? ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(check), db_int(limit)), e);
	return db_query(d, "SELECT " TRANSITION_COLS " FROM transition ORDER BY id DESC LIMIT ?",
		DB_ARGS(db_int(limit)), e);
}

void row_transition(struct db_rows *q, struct transition *out)
{
	*out = (struct transition){
		.id = db_col_int(q, 7),
		.at_ms = db_col_int(q, 0),
		.host = db_col_dup(q, 1),
		.check = db_col_dup(q, 2),
		.from = row_state(q, 3),
		.to = row_state(q, 4),
		.summary = db_col_dup(q, 5),
		.cause = db_col_dup(q, 6),
	};
}

int reader_transitions(struct reader *r, const char *host, const char *check, size_t limit,
	struct transition **out, size_t *n, struct err *e)
{
	struct db_rows *q = query_history(reader_db(r, e), host, check, (int64_t)limit, e);

	return READ_ROWS(out, n, q, row_transition, transitions_free, e);
}
