#include "config.h"

#include "base/mem.h"
#include "store/internal.h"

int write_transition(struct store *s, const struct finding *f, enum finding_state from,
	const char *cause, struct err *e)
{
	return db_run(s->db,
		"INSERT INTO transition(at_ms, host, chk, was, became, summary, cause, told)"
		" VALUES(?1, ?2, ?3, ?4, ?5, ?6, coalesce(?7, (SELECT cause FROM expected"
		" WHERE host=?2 AND chk IN ('', ?3) AND from_ms<=?1 AND ?1<until_ms"
		" ORDER BY until_ms DESC)), CASE WHEN 'unreachable' IN (?4, ?5) AND"
		" EXISTS(SELECT 1 FROM host WHERE behind=?2 OR (name=?2 AND behind IS NOT NULL))"
		" THEN 2 ELSE 0 END)", /* see outage.c */
		DB_ARGS(db_int(f->at_ms), db_text(f->host), db_text(f->check),
			db_text(finding_state_name(from)), db_text(finding_state_name(f->state)),
			db_text(f->summary), db_text(cause)),
		e);
}

#define COLS "at_ms, host, chk, was, became, summary, cause, id, NULL"
#define NOTIFY_COLS                                                                                \
	"at_ms, coalesce(group_name, host), chk, was, became, coalesce(group_summary, summary),"   \
	" cause, id, group_hosts"

/* Read all rows and end the query. *last_id is that of the last row. */
static int read_rows(
	struct db_rows *q, struct transition **out, size_t *n, int64_t *last_id, struct err *e)
{
	size_t cap = 0;
	int rc;

	while ((rc = db_next(q, e)) == 1) {
		*ARR_ADD(*out, *n, cap) = (struct transition){
			.id = db_col_int(q, 7),
			.at_ms = db_col_int(q, 0),
			.host = db_col_dup(q, 1),
			.check = db_col_dup(q, 2),
			.from = row_state(q, 3),
			.to = row_state(q, 4),
			.summary = db_col_dup(q, 5),
			.cause = db_col_dup(q, 6),
			.hosts = db_col_dup(q, 8),
		};
		*last_id = db_col_int(q, 7);
	}
	db_end(q);
	return rc;
}

/* One statement for each case, so that each can use its index. */
static int query_history(struct db_rows **q, struct db *d, const char *host, const char *check,
	int64_t limit, struct err *e)
{
	if (host != NULL && check != NULL)
		return db_query(q, d,
			"SELECT " COLS " FROM transition WHERE host=? AND chk=?"
			" ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(host), db_text(check), db_int(limit)), e);
	if (host != NULL)
		return db_query(q, d,
			"SELECT " COLS " FROM transition WHERE host=? ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(host), db_int(limit)), e);
	if (check != NULL)
		return db_query(q, d,
			"SELECT " COLS " FROM transition WHERE chk=? ORDER BY id DESC LIMIT ?",
			DB_ARGS(db_text(check), db_int(limit)), e);
	return db_query(q, d, "SELECT " COLS " FROM transition ORDER BY id DESC LIMIT ?",
		DB_ARGS(db_int(limit)), e);
}

int reader_transitions(struct reader *r, const char *host, const char *check, size_t limit,
	struct transition **out, size_t *n, struct err *e)
{
	struct db *d = reader_db(r, e);
	struct db_rows *q;
	int64_t last_id;
	int rc;

	*out = NULL;
	*n = 0;
	if (d == NULL || query_history(&q, d, host, check, (int64_t)limit, e) != 0)
		return -1;
	rc = read_rows(q, out, n, &last_id, e);
	if (rc != 0) {
		transitions_free(*out, *n);
		*out = NULL;
		*n = 0;
	}
	return rc;
}

static int take_unnotified(
	struct store *s, size_t limit, struct transition **out, size_t *n, struct err *e)
{
	struct db_rows *q;
	int64_t last_id = 0;

	if (db_query(&q, s->db,
		    "SELECT " NOTIFY_COLS " FROM transition WHERE told=0 ORDER BY id LIMIT ?",
		    DB_ARGS(db_int((int64_t)limit)), e) != 0 ||
		read_rows(q, out, n, &last_id, e) != 0)
		return -1;
	if (*n == 0)
		return 0;
	return db_run(s->db, "UPDATE transition SET told=1 WHERE told=0 AND id<=?",
		DB_ARGS(db_int(last_id)), e);
}

int store_take_unnotified(
	struct store *s, size_t limit, struct transition **out, size_t *n, struct err *e)
{
	int rc;

	*out = NULL;
	*n = 0;
	if (write_begin(s, e) != 0)
		return -1;
	rc = write_end(s, take_unnotified(s, limit, out, n, e), e);
	if (rc != 0) {
		transitions_free(*out, *n);
		*out = NULL;
		*n = 0;
	}
	return rc;
}
