#include "config.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/fields.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "store/internal.h"

long long proposal_number(const char *id)
{
	long long n;

	if (id == NULL || !str_starts(id, "P-") || id[2] == '0' || id[2] == '+' ||
		!str_int(id + 2, 1, INT64_MAX, &n))
		return -1;
	return n;
}

void proposal_row_finish(struct proposal_row *r)
{
	snap_proposal_finish(&r->p);
	free(r->reason);
	free(r->source);
	binding_finish(&r->binding);
	free(r->review);
	free(r->shown);
	free(r->verdict);
	decision_finish(&r->decision);
	outcome_finish(&r->outcome);
	*r = (struct proposal_row){0};
}

void row_snap_proposal(struct db_rows *q, struct snap_proposal *out)
{
	*out = (struct snap_proposal){
		.id = xasprintf("P-%" PRId64, db_col_int(q, 0)),
		.title = db_col_dup(q, 1),
		.proposer = db_col_dup(q, 2),
		.runbook = db_col_dup(q, 3),
		.plan = db_col_dup(q, 4),
		.created_ms = db_col_int(q, 7),
		.expires_ms = db_col_int(q, 8),
		.moved_ms = db_col_int(q, 9),
		.note = db_col_dup(q, 10),
		.commit = db_col_dup(q, 11),
		.question = db_col_int(q, 12),
	};
	/* A state that this version does not know is read as held, so that an operator decides. */
	if (!proposal_state_parse(db_col_text(q, 5), &out->state))
		out->state = PROPOSAL_HELD;
	if (!db_col_null(q, 6))
		strs_split(&out->hosts, db_col_text(q, 6), '\n');
}

static void from_json(const struct field_info *table, void *object, const char *text)
{
	CLEANUP(doc_freep) struct doc *d = json_parse(text);

	fields_from_doc(table, object, d);
}

/* Serialize a struct as JSON, or return NULL for an empty struct. Caller frees. */
static char *to_json(const struct field_info *table, const void *object)
{
	CLEANUP(doc_freep) struct doc *d = fields_to_doc(table, object);

	if (!doc_len(d))
		return NULL;
	return json_text(d);
}

#define PROPOSAL_COLS SNAP_PROPOSAL_COLS ", proposer_uid, shown, verdict, decision, outcome"
#define TEXT_COLS "reason, source, binding, review"
#define WITH_TEXT " FROM proposal LEFT JOIN proposal_text USING(n)"

static int read_proposal(struct db *d, const char *id, struct proposal_row *out, struct err *e)
{
	struct db_rows *q;
	bool found;

	*out = (struct proposal_row){0};
	q = db_query(d, "SELECT " PROPOSAL_COLS ", " TEXT_COLS WITH_TEXT " WHERE n=?",
		DB_ARGS(db_int(proposal_number(id))), e);
	found = db_next(q, e);
	if (found) {
		row_snap_proposal(q, &out->p);
		out->proposer_uid = (long)db_col_int(q, 13);
		out->shown = db_col_dup(q, 14);
		out->verdict = db_col_dup(q, 15);
		from_json(decision_fields, &out->decision, db_col_text(q, 16));
		from_json(outcome_fields, &out->outcome, db_col_text(q, 17));
		out->p.rolled_back = out->outcome.undone.n > 0;
		out->p.cancelled = out->decision.cancelled;
		out->p.blocked = !out->shown && out->p.note;
		out->reason = db_col_dup(q, 18);
		out->source = db_col_dup(q, 19);
		from_json(binding_fields, &out->binding, db_col_text(q, 20));
		out->review = db_col_dup(q, 21);
	}
	if (db_end(q) != 0)
		return -1;
	if (!found)
		return err_set(e, ERR_MISSING, "there is no proposal %s", id);
	return 0;
}

int store_get_proposal(struct store *s, const char *id, struct proposal_row *out, struct err *e)
{
	return read_proposal(s->db, id, out, e);
}

int reader_proposal(struct reader *r, const char *id, struct proposal_row *out, struct err *e)
{
	*out = (struct proposal_row){0};
	return read_proposal(reader_db(r, e), id, out, e);
}

static void row_step_run(struct db_rows *q, struct step_run *out)
{
	*out = (struct step_run){
		.phase = db_col_dup(q, 0),
		.index = (int)db_col_int(q, 1),
		.host = str_empty(db_col_text(q, 2)) ? NULL : db_col_dup(q, 2),
		.title = db_col_dup(q, 3),
		.state = db_col_dup(q, 4),
		.exit_status = (int)db_col_int(q, 5),
		.started_ms = db_col_int(q, 6),
		.ended_ms = db_col_int(q, 7),
		.output = db_col_dup(q, 8),
	};
}

int reader_step_runs(
	struct reader *r, const char *id, struct step_run **out, size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT phase, idx, host, title, state, exit_status, started_ms, ended_ms,"
		" output FROM step_run WHERE proposal=? ORDER BY id",
		DB_ARGS(db_int(proposal_number(id))), e);

	return READ_ROWS(out, n, q, row_step_run, step_runs_free, e);
}

static void row_applied(struct db_rows *q, struct applied_change *out)
{
	out->id = xasprintf("P-%" PRId64, db_col_int(q, 0));
	out->at_ms = db_col_int(q, 1);
	strs_split(&out->hosts, db_col_text(q, 2), ',');
}

int reader_applied(
	struct reader *r, int64_t since_ms, struct applied_change **out, size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT proposal, min(started_ms), group_concat(DISTINCT host) "
		"FROM step_run"
		" WHERE phase='apply' GROUP BY proposal HAVING min(started_ms)>?",
		DB_ARGS(db_int(since_ms)), e);

	return READ_ROWS(out, n, q, row_applied, applied_changes_free, e);
}

static int read_state(struct store *s, const char *id, enum proposal_state *out, struct err *e)
{
	char *name;
	bool known;

	if (db_one_text(&name, s->db, "SELECT state FROM proposal WHERE n=?",
		    DB_ARGS(db_int(proposal_number(id))), e) != 0)
		return -1;
	if (name == NULL)
		return err_set(e, ERR_MISSING, "there is no proposal %s", id);
	known = proposal_state_parse(name, out);
	free(name);
	return known ? 0
		     : err_set(e, ERR_FAIL, "%s is in a state that this version does not know", id);
}

static void log_state(const struct store *s, const char *id, enum proposal_state state)
{
	log_line(s->log, LOG_LEVEL_INFO, "proposal %s is now %s", id, proposal_state_name(state));
}

static int check_move(
	const char *id, enum proposal_state from, enum proposal_state to, struct err *e)
{
	if (proposal_may_move(from, to))
		return 0;
	return err_set(e, ERR_CONFLICT, "proposal %s is %s and cannot become %s", id,
		proposal_state_text(from), proposal_state_text(to));
}

/* Rewrite a proposal's texts only if they changed, because they can contain whole files. */
static int write_texts(struct store *s, int64_t n, const struct proposal_row *r, struct err *e)
{
	CLEANUP_FREE char *binding = to_json(binding_fields, &r->binding);

	return db_run(s->db,
		"INSERT INTO proposal_text(n, " TEXT_COLS ") VALUES(?1, ?2, ?3, ?4, ?5)"
		" ON CONFLICT(n) DO UPDATE SET (" TEXT_COLS ")=(?2, ?3, ?4, ?5)"
		" WHERE (" TEXT_COLS ") IS NOT (?2, ?3, ?4, ?5)",
		DB_ARGS(db_int(n), db_text(r->reason), db_text(r->source), db_text(binding),
			db_text(r->review)),
		e);
}

static int write_row(struct store *s, int64_t n, const struct proposal_row *r, struct err *e)
{
	const struct snap_proposal *p = &r->p;
	CLEANUP_FREE char *hosts = strs_join(&p->hosts, "\n");
	CLEANUP_FREE char *decision = to_json(decision_fields, &r->decision);
	CLEANUP_FREE char *outcome = to_json(outcome_fields, &r->outcome);

	if (write_texts(s, n, r, e) != 0)
		return -1;
	return db_run(s->db,
		"INSERT OR REPLACE INTO proposal(" PROPOSAL_COLS ")"
		" VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)",
		DB_ARGS(db_int(n), db_text(p->title), db_text(p->proposer), db_text(p->runbook),
			db_text(p->plan), db_text(proposal_state_name(p->state)), db_text(hosts),
			db_int(p->created_ms), db_int(p->expires_ms), db_int(p->moved_ms),
			db_text(p->note), db_text(p->commit), db_int(p->question),
			db_int(r->proposer_uid), db_text(r->shown), db_text(r->verdict),
			db_text(decision), db_text(outcome)),
		e);
}

static int put_new(struct store *s, struct proposal_row *r, int64_t *n, struct err *e)
{
	int64_t now = clock_wall(s->clock);

	if (write_count(s, "proposal", n, e) != 0)
		return -1;
	if (r->p.created_ms == 0)
		r->p.created_ms = now;
	r->p.moved_ms = now;
	return write_row(s, *n, r, e);
}

static int put_existing(struct store *s, struct proposal_row *r, struct err *e)
{
	enum proposal_state old;

	if (read_state(s, r->p.id, &old, e) != 0)
		return -1;
	if (old != r->p.state) {
		if (check_move(r->p.id, old, r->p.state, e) != 0)
			return -1;
		log_state(s, r->p.id, r->p.state);
		r->p.moved_ms = clock_wall(s->clock);
	}
	return write_row(s, proposal_number(r->p.id), r, e);
}

int store_put_proposal(struct store *s, struct proposal_row *r, struct err *e)
{
	int64_t n;

	if (write_begin(s, e) != 0)
		return -1;
	if (r->p.id != NULL)
		return write_end(s, put_existing(s, r, e), e);
	if (write_end(s, put_new(s, r, &n, e), e) != 0)
		return -1;
	r->p.id = xasprintf("P-%" PRId64, n);
	log_state(s, r->p.id, r->p.state);
	return 0;
}

static int set_state(struct store *s, const char *id, enum proposal_state from,
	enum proposal_state to, const char *note, struct err *e)
{
	enum proposal_state old;

	if (read_state(s, id, &old, e) != 0)
		return -1;
	if (old != from)
		return err_set(e, ERR_CONFLICT, "proposal %s is %s, not %s", id,
			proposal_state_text(old), proposal_state_text(from));
	if (check_move(id, from, to, e) != 0)
		return -1;
	log_state(s, id, to);
	return db_run(s->db, "UPDATE proposal SET state=?2, moved_ms=?3, note=?4 WHERE n=?1",
		DB_ARGS(db_int(proposal_number(id)), db_text(proposal_state_name(to)),
			db_int(clock_wall(s->clock)), db_text(note)),
		e);
}

int store_set_proposal_state(struct store *s, const char *id, enum proposal_state from,
	enum proposal_state to, const char *note, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, set_state(s, id, from, to, note, e), e);
}

int store_reserve_proposal_ids(struct store *s, int64_t highest, struct err *e)
{
	return write_run(s,
		"INSERT INTO counter(name, n) VALUES('proposal', ?1)"
		" ON CONFLICT(name) DO UPDATE SET n=?1 WHERE n<?1",
		DB_ARGS(db_int(highest)), e);
}

#define CLOSED "state IN ('withdrawn', 'expired')"
/* An expired proposal is kept for as long again as it seemed to wait. That outlasts a wrong clock,
 * unless the proposal has really expired meanwhile. ?1 is the present time. */
#define MAY_REOPEN "(state='expired' AND ?1<2*moved_ms-created_ms)"

int store_expired_early(struct store *s, struct strs *ids, struct err *e)
{
	return read_strs(ids, s->db,
		"SELECT 'P-' || n FROM proposal p WHERE state='expired' AND expires_ms>?1"
		" AND moved_ms>?1 AND n=(SELECT max(n) FROM proposal WHERE plan=p.plan)",
		DB_ARGS(db_int(clock_wall(s->clock))), e);
}

int store_reopen_proposal(struct store *s, const char *id, struct err *e)
{
	log_state(s, id, PROPOSAL_PROPOSED);
	return write_run(s,
		"UPDATE proposal SET state='proposed', moved_ms=?2,"
		" note='it had expired while the clock was wrong' WHERE n=?1 AND state='expired'",
		DB_ARGS(db_int(proposal_number(id)), db_int(clock_wall(s->clock))), e);
}

int store_drop_closed_texts(struct store *s, int keep, struct err *e)
{
	return write_run(s,
		"DELETE FROM proposal_text WHERE n IN (SELECT n FROM proposal"
		" WHERE " CLOSED " AND NOT " MAY_REOPEN " ORDER BY n DESC LIMIT -1 OFFSET ?2)",
		DB_ARGS(db_int(clock_wall(s->clock)), db_int(keep)), e);
}

int store_plans(struct store *s, struct strs *out, struct err *e)
{
	return read_strs(out, s->db,
		"SELECT plan FROM proposal WHERE " MAY_REOPEN " OR NOT " CLOSED
		" AND (state='proposed' OR NOT question)"
		" ORDER BY plan",
		DB_ARGS(db_int(clock_wall(s->clock))), e);
}

#define BYTES(column) "ifnull(length(CAST(" column " AS BLOB)), 0)"
#define TEXT_BYTES BYTES("reason") "+" BYTES("source") "+" BYTES("review") "+" BYTES("binding")

int store_undecided(struct store *s, long uid, bool by_agent, int64_t since_ms, int64_t *bytes,
	struct strs *plans, struct err *e)
{
	struct db_rows *q;

	*bytes = 0;
	q = db_query(s->db,
		"SELECT plan, " TEXT_BYTES WITH_TEXT " WHERE proposer_uid=?"
		" AND (state IN ('proposed', 'outdated') OR " CLOSED " AND created_ms>?)"
		" AND EXISTS(SELECT 1 FROM topic t WHERE t.proposal=n AND kind='agent')=?",
		DB_ARGS(db_int(uid), db_int(since_ms), db_int(by_agent)), e);
	while (db_next(q, e)) {
		strs_add(plans, db_col_text(q, 0));
		*bytes += db_col_int(q, 1);
	}
	return db_end(q);
}

int store_put_step_run(
	struct store *s, const char *proposal, const struct step_run *r, struct err *e)
{
	enum proposal_state state;
	int rc;

	if (write_begin(s, e) != 0)
		return -1;
	log_line(s->log, LOG_LEVEL_DEBUG, "%s: %s on %s: %s (%s)", proposal, r->phase,
		r->host ? r->host : "the bastion", r->title, r->state);
	rc = read_state(s, proposal, &state, e);
	if (rc == 0)
		rc = db_run(s->db,
			"INSERT INTO step_run(proposal, phase, idx, host, title, state,"
			" exit_status, started_ms, ended_ms, output)"
			" VALUES(?1,?2,?3,?4,?5,?6,?7,?8,?9,?10)"
			" ON CONFLICT(proposal, phase, idx, host) DO UPDATE SET title=?5, state=?6,"
			" exit_status=?7, started_ms=?8, ended_ms=?9, output=?10",
			DB_ARGS(db_int(proposal_number(proposal)), db_text(r->phase),
				db_int(r->index), db_text(r->host != NULL ? r->host : ""),
				db_text(r->title), db_text(r->state), db_int(r->exit_status),
				db_int(r->started_ms), db_int(r->ended_ms), db_text(r->output)),
			e);
	return write_end(s, rc, e);
}

int store_expire_proposals(struct store *s, struct err *e)
{
	return write_run(s,
		"UPDATE proposal SET expires_ms=min(expires_ms, ?),"
		" state=replace(state, 'approved', 'outdated')"
		" WHERE state IN ('proposed', 'outdated', 'approved')",
		DB_ARGS(db_int(clock_wall(s->clock))), e);
}
