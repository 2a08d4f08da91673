/* Keeps the events that findings report, which outlast the findings' values. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/internal.h"

#define EVENTS_MAX 500 /* of one check on one host, so that a flood pushes out no other events */
#define AHEAD_MS 60000 /* a check is judged a little later than its output was read */

static int add_event(
	struct store *s, const char *host, const char *check, const struct value *v, struct err *e)
{
	CLEANUP_FREE char *text = xstrndup(v->text, v->len);

	if (db_run(s->db,
		    "INSERT OR IGNORE INTO event(host, check_name, at_ms, text) VALUES(?, ?, ?, ?)",
		    DB_ARGS(db_text(host), db_text(check), db_int((int64_t)v->number * 1000),
			    db_text(text)),
		    e))
		return -1;
	if (!db_changes(s->db))
		return 0;
	return db_run(s->db,
		"DELETE FROM event WHERE id IN (SELECT id FROM event WHERE host=? AND check_name=?"
		" ORDER BY at_ms DESC LIMIT -1 OFFSET ?)",
		DB_ARGS(db_text(host), db_text(check), db_int(EVENTS_MAX)), e);
}

int write_events(struct store *s, const char *host, const char *check, const char *values,
	int64_t at_ms, struct err *e)
{
	for (int i = 0; i < VALUE_EVENTS_MAX; i++) {
		char name[sizeof VALUE_EVENT + 11];
		struct value v;

		snprintf(name, sizeof name, VALUE_EVENT "%d", i);
		if (!values_get(values, name, &v))
			break;
		/* An event in the future would stay on top of the timeline. */
		if (v.number > 0 && v.number * 1000 <= (double)(at_ms + AHEAD_MS) &&
			add_event(s, host, check, &v, e))
			return -1;
	}
	return 0;
}

void row_event(struct db_rows *q, struct host_event *out)
{
	*out = (struct host_event){.id = db_col_int(q, 0),
		.at_ms = db_col_int(q, 1),
		.host = db_col_dup(q, 2),
		.check = db_col_dup(q, 3),
		.text = db_col_dup(q, 4)};
}

int reader_events(struct reader *r, const char *host, size_t limit, struct host_event **out,
	size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT " EVENT_COLS " FROM event WHERE host=? ORDER BY at_ms DESC, id LIMIT ?",
		DB_ARGS(db_text(host), db_int((int64_t)limit)), e);

	return READ_ROWS(out, n, q, row_event, host_events_free, e);
}

void host_event_finish(struct host_event *x)
{
	free(x->host);
	free(x->check);
	free(x->text);
}

void host_events_free(struct host_event *v, size_t n)
{
	for (size_t i = 0; i < n; i++)
		host_event_finish(&v[i]);
	free(v);
}
