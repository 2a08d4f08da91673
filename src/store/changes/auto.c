#include "config.h"

#include "store/changes/auto.h"

#include <stdlib.h>

#include "base/mem.h"
#include "store/internal.h"

static const char *const types[CASE_TYPE_COUNT] = {
	[CASE_APPROVED] = "approved",
	[CASE_REJECTED] = "rejected",
	[CASE_CORRECTED] = "corrected",
	[CASE_ASKED] = "asked",
	[CASE_AUTOMATIC] = "automatic",
};

static void row_case(struct db_rows *q, struct auto_case *c)
{
	*c = (struct auto_case){.proposal = db_col_dup(q, 0),
		.host = db_col_dup(q, 1),
		.object = db_col_dup(q, 2),
		.type = CASE_APPROVED, /* fallback if the row's type is no longer known */
		.at_ms = db_col_int(q, 4),
		.moved_ms = db_col_int(q, 6)};
	for (enum case_type k = 0; k < CASE_TYPE_COUNT; k++)
		if (str_eq(types[k], db_col_text(q, 3)))
			c->type = k;
	if (!proposal_state_parse(db_col_text(q, 5), &c->state))
		c->state = PROPOSAL_HELD;
}

int store_auto_history(struct store *s, int64_t since_ms, struct auto_history *out, struct err *e)
{
	struct db_rows *q;

	*out = (struct auto_history){0};
	q = db_query(s->db,
		"SELECT 'P-'||n, host, object, kind, at_ms, state, moved_ms"
		" FROM auto_case JOIN proposal USING(n) WHERE at_ms>? ORDER BY at_ms, n",
		DB_ARGS(db_int(since_ms)), e);
	while (db_next(q, e))
		row_case(q, ARR_ADD(out->cases, out->case_count, out->case_cap));
	if (db_end(q) != 0)
		return -1;
	q = db_query(s->db,
		"SELECT 'P-'||n, rule, basis, at_ms, stop,"
		" CASE state WHEN 'committed' THEN commit_id END"
		" FROM auto_grant JOIN proposal USING(n) ORDER BY n",
		DB_NONE, e);
	while (db_next(q, e))
		*ARR_ADD(out->grants, out->grant_count, out->grant_cap) =
			(struct auto_grant){.proposal = db_col_dup(q, 0),
				.rule_name = db_col_dup(q, 1),
				.basis = db_col_dup(q, 2),
				.at_ms = db_col_int(q, 3),
				.stop = db_col_dup(q, 4),
				.commit = db_col_dup(q, 5)};
	return db_end(q);
}

void auto_history_finish(struct auto_history *h)
{
	for (size_t i = 0; i < h->case_count; i++) {
		free(h->cases[i].proposal);
		free(h->cases[i].host);
		free(h->cases[i].object);
	}
	for (size_t i = 0; i < h->grant_count; i++) {
		free(h->grants[i].proposal);
		free(h->grants[i].rule_name);
		free(h->grants[i].basis);
		free(h->grants[i].stop);
		free(h->grants[i].commit);
	}
	free(h->cases);
	free(h->grants);
	*h = (struct auto_history){0};
}

int store_put_case(struct store *s, const struct auto_case *c, struct err *e)
{
	return write_run(s, "INSERT OR REPLACE INTO auto_case VALUES(?,?,?,?,?)",
		DB_ARGS(db_int(proposal_number(c->proposal)), db_text(c->host), db_text(c->object),
			db_text(types[c->type]), db_int(c->at_ms)),
		e);
}

int store_put_grant(struct store *s, const struct auto_grant *g, struct err *e)
{
	return write_run(s, "INSERT INTO auto_grant VALUES(?,?,?,?,NULL)",
		DB_ARGS(db_int(proposal_number(g->proposal)), db_text(g->rule_name),
			db_text(g->basis), db_int(g->at_ms)),
		e);
}

int store_stop_grants(struct store *s, const char *proposal, const char *why, struct err *e)
{
	return write_run(s, "UPDATE auto_grant SET stop=? WHERE stop IS NULL AND (? OR n=?)",
		DB_ARGS(db_text(why), db_int(!proposal), db_int(proposal_number(proposal))), e);
}

int64_t store_operator_seen(struct store *s)
{
	struct err e;
	int64_t ms;

	if (db_one_int(&ms, 0, s->db,
		    "SELECT at_ms FROM audit WHERE role='operator' AND allowed AND request IN"
		    " ('seen', 'review', 'approve', 'reject', 'resolve', 'adopt', 'accept')"
		    " ORDER BY seq DESC LIMIT 1",
		    DB_NONE, &e))
		return 0;
	return ms;
}
