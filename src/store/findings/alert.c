#include "config.h"

#include "store/findings/alert.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "store/internal.h"

#define EXPECTED_KEEP_MS 3600000

#define ALERT_COLS                                                                                 \
	"host, check_name, began_ms, reported, emergency, flapping, silenced, channels, outage,"   \
	" alarm1_ms, alarm2_ms, alarm3_ms, remind_ms, trend, trend_ms, confirmed_ms,"              \
	" items, items_ms"

/* Each item is a line "FAILING REPORTED SINCE BUDGET:NAME". */
static char *pack_alert_items(const struct alert *a)
{
	struct buf text = {0};

	for (const struct alert_item *t = a->items; t && t < a->items + a->item_count; t++)
		buf_addf(&text, "%d %d %" PRId64 " %" PRId64 ":%s\n", t->failing, t->reported,
			t->since_ms, t->budget_ms, t->name);
	return buf_take(&text);
}

static void unpack_alert_items(struct alert *a, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		int failing, reported, name = 0;
		int64_t since, budget;

		if (sscanf(lines.v[i], "%1d %1d %18" SCNd64 " %18" SCNd64 ":%n", &failing,
			    &reported, &since, &budget, &name) == 4 &&
			name)
			*ARR_ADD(a->items, a->item_count, a->item_cap) = (struct alert_item){
				xstrdup(lines.v[i] + name), failing, reported, since, budget};
	}
}

static void row_alert(struct db_rows *q, struct alert *a)
{
	*a = (struct alert){.host = db_col_dup(q, 0),
		.check = db_col_dup(q, 1),
		.began_ms = db_col_int(q, 2),
		.reported = row_state(q, 3),
		.emergency = db_col_int(q, 4),
		.flapping = db_col_int(q, 5),
		.silenced = db_col_int(q, 6),
		.outage = db_col_dup(q, 8),
		.alarm_ms = {db_col_int(q, 9), db_col_int(q, 10), db_col_int(q, 11)},
		.remind_ms = db_col_int(q, 12),
		.trend_ms = db_col_int(q, 14),
		.budget_ms = db_col_int(q, 17)};
	unpack_alert_items(a, db_col_text(q, 16));
	strs_split(&a->channels, db_col_text(q, 7), '\n');
	if (trend_parse(db_col_text(q, 13), &a->trend) && a->trend != TREND_NONE)
		a->confirmed_ms = db_col_int(q, 15);
}

int store_get_alerts(struct store *s, struct alert_list *out, struct err *e)
{
	struct db_rows *q;

	*out = (struct alert_list){0};
	q = db_query(
		s->db, "SELECT " ALERT_COLS " FROM alert ORDER BY host, check_name", DB_NONE, e);
	while (db_next(q, e))
		row_alert(q, ARR_ADD(out->v, out->n, out->cap));
	return db_end(q);
}

static int put_alert(struct db *d, const struct alert *a, struct err *e)
{
	CLEANUP_FREE char *channels = strs_join(&a->channels, "\n"), *items = pack_alert_items(a);

	return db_run(d,
		"INSERT OR REPLACE INTO alert(" ALERT_COLS ")"
		" VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
		DB_ARGS(db_text(a->host), db_text(a->check), db_int(a->began_ms),
			db_text(finding_state_name(a->reported)), db_int(a->emergency),
			db_int(a->flapping), db_int(a->silenced), db_text(channels),
			db_text(a->outage), db_int(a->alarm_ms[0]), db_int(a->alarm_ms[1]),
			db_int(a->alarm_ms[2]), db_int(a->remind_ms), db_text(trend_name(a->trend)),
			db_int(a->trend_ms), db_int(a->confirmed_ms), db_text(items),
			db_int(a->budget_ms)),
		e);
}

int store_put_alerts(struct store *s, const struct alert_list *l, struct err *e)
{
	int rc = 0;

	if (write_begin(s, e) != 0)
		return -1;
	for (size_t i = 0; rc == 0 && i < l->n; i++) {
		const struct alert *a = &l->v[i];

		if (a->over)
			rc = db_run(s->db, "DELETE FROM alert WHERE host=? AND check_name=?",
				DB_ARGS(db_text(a->host), db_text(a->check)), e);
		else if (a->changed)
			rc = put_alert(s->db, a, e);
	}
	return write_end(s, rc, e);
}

int store_get_suspects(
	struct store *s, int64_t since_ms, struct finding **out, size_t *n, struct err *e)
{
	struct db_rows *q;
	size_t cap = 0;

	*out = NULL;
	*n = 0;
	q = db_query(s->db,
		"SELECT host, check_name, at_ms FROM finding INDEXED BY finding_pending"
		" WHERE held=1 AND at_ms>? AND state<>'ok' ORDER BY host, check_name",
		DB_ARGS(db_int(since_ms)), e);
	while (db_next(q, e))
		*ARR_ADD(*out, *n, cap) = (struct finding){.host = db_col_dup(q, 0),
			.check = db_col_dup(q, 1),
			.at_ms = db_col_int(q, 2)};
	return db_end(q);
}

static int put_expected(struct store *s, const struct expected_change *c, struct err *e)
{
	const char *check = c->check ? c->check : "";

	if (db_run(s->db, "DELETE FROM expected WHERE host=? AND until_ms<?",
		    DB_ARGS(db_text(c->host), db_int(c->from_ms - EXPECTED_KEEP_MS)), e) != 0 ||
		db_run(s->db,
			"INSERT INTO expected(host, check_name, cause, approver, from_ms, until_ms,"
			" proposal) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)"
			" ON CONFLICT(host, check_name, cause) DO UPDATE SET until_ms=?6",
			DB_ARGS(db_text(c->host), db_text(check), db_text(c->cause),
				db_text(c->approver), db_int(c->from_ms), db_int(c->until_ms),
				db_text(c->proposal)),
			e) != 0)
		return -1;
	return db_run(s->db,
		"UPDATE transition SET cause=?3 WHERE host=?1 AND ?2 IN ('', check_name) AND cause "
		"IS NULL"
		" AND at_ms>=?4 AND at_ms<?5",
		DB_ARGS(db_text(c->host), db_text(check), db_text(c->cause), db_int(c->from_ms),
			db_int(c->until_ms)),
		e);
}

int store_expect(struct store *s, const struct expected_change *c, struct err *e)
{
	return write_begin(s, e) != 0 ? -1 : write_end(s, put_expected(s, c, e), e);
}

int store_end_expected(struct store *s, const char *id, struct err *e)
{
	return write_run(s, "UPDATE expected SET until_ms=?2 WHERE until_ms>?2 AND proposal=?1",
		DB_ARGS(db_text(id), db_int(clock_wall(s->clock))), e);
}

int store_get_expected(struct store *s, struct expected_change **out, size_t *n, struct err *e)
{
	struct db_rows *q;
	size_t cap = 0;

	*out = NULL;
	*n = 0;
	q = db_query(s->db,
		"SELECT host, nullif(check_name, ''), cause, approver, from_ms, until_ms FROM "
		"expected"
		" WHERE until_ms>? ORDER BY host, until_ms",
		DB_ARGS(db_int(clock_wall(s->clock) - EXPECTED_KEEP_MS)), e);
	while (db_next(q, e))
		*ARR_ADD(*out, *n, cap) = (struct expected_change){.host = db_col_dup(q, 0),
			.check = db_col_dup(q, 1),
			.cause = db_col_dup(q, 2),
			.approver = db_col_dup(q, 3),
			.from_ms = db_col_int(q, 4),
			.until_ms = db_col_int(q, 5)};
	return db_end(q);
}

static int blame_change(
	struct store *s, const char *host, const char *check, const char *id, struct err *e)
{
	if (db_run(s->db,
		    "UPDATE finding SET after_change=? WHERE host=? AND check_name=? AND held=0",
		    DB_ARGS(db_int(proposal_number(id)), db_text(host), db_text(check)), e) != 0)
		return -1;
	return stamp_host(s, host, e);
}

int store_blame_change(
	struct store *s, const char *host, const char *check, const char *id, struct err *e)
{
	return write_begin(s, e) != 0 ? -1 : write_end(s, blame_change(s, host, check, id, e), e);
}
