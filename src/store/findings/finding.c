#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/finding/cause.h"
#include "store/findings/pack.h"
#include "store/findings/blame.h"
#include "store/internal.h"

/*
 * A check of a host has up to two rows in `finding`: the current finding, and a pending finding
 * that has not been seen often enough yet to become current. The column `held` tells the rows
 * apart.
 */
enum held { CURRENT = 0, PENDING = 1 };

#define SAMPLES_MS 3600000 /* age at which an ok finding's raw output is stored again */

/* Mark an item as excepted. A suggestion becomes ok instead, because it never was a problem. */
static void except_item(struct finding_item *item)
{
	CLEANUP_FREE char *text = NULL;

	if (item->state != FINDING_SUGGESTION) {
		item->state = FINDING_EXCEPTED;
		return;
	}
	text = item->text;
	item->text = xasprintf("excepted: %s", text ? text : "");
	item->state = FINDING_OK;
}

static void except_items(struct finding *f, const char *covered)
{
	struct cause c;

	while (cause_next(&covered, &c))
		for (size_t i = 0; i < f->item_count; i++)
			if (f->items[i].state == c.state && str_eq(f->items[i].name, c.name))
				except_item(&f->items[i]);
}

static unsigned char count_rules(const char *causes)
{
	unsigned char n = 0;
	struct cause c;

	while (n < 2 && cause_next(&causes, &c))
		n += str_eq(c.mark, CAUSE_RULE) && !str_eq(c.name, CAUSE_OTHER);
	return n;
}

/* Return the causes of a finding that no exception covers. Caller frees. */
static char *open_causes(const char *causes, const char *covered)
{
	struct buf open = {0};
	struct cause c, excepted = {0};
	bool more = cause_next(&covered, &excepted);

	/* Drop the causes that an exception covers. Both lists are in the same order. */
	while (cause_next(&causes, &c))
		if (more && c.state == excepted.state && str_eq(c.name, excepted.name))
			more = cause_next(&covered, &excepted);
		else
			cause_add(&open, c.state, c.mark, c.name);
	return buf_take(&open);
}

void row_finding(struct db_rows *q, struct finding *out)
{
	*out = (struct finding){
		.host = db_col_dup(q, 0),
		.check = db_col_dup(q, 1),
		.state = row_state(q, 2),
		.summary = db_col_dup(q, 4),
		.added = (int)db_col_int(q, 7),
		.removed = (int)db_col_int(q, 8),
		.fingerprint = db_col_dup(q, 9),
		.at_ms = db_col_int(q, 10),
		.since_ms = db_col_int(q, 11),
		.valid_until_ms = db_col_int(q, 12),
		.every_ms = db_col_int(q, 13),
		.silenced = db_col_int(q, 15) != 0,
		.host_silenced = db_col_int(q, 16) != 0,
		.rules_fired = count_rules(db_col_text(q, 17)),
		.differs = db_col_int(q, 18) != 0,
		.values = db_col_dup(q, 19),
		.after_change = (int)db_col_int(q, 20),
		.can_revert = db_col_int(q, 21) != 0,
	};
	if (out->differs)
		out->causes = open_causes(db_col_text(q, 17), db_col_text(q, 14));
	if (!finding_condition_parse(db_col_text(q, 3), &out->condition))
		out->condition = CONDITION_NONE;
	unpack_metrics(out, db_col_text(q, 5));
	unpack_items(out, db_col_text(q, 6));
	except_items(out, db_col_text(q, 14));
}

/* Read a check's current finding or, depending on `held`, a pending finding that is due to become
 * current. Returns 1, or 0 if there is none. `cause` may be NULL. */
static int read_finding(struct db *d, const char *host, const char *check, enum held held,
	struct finding *out, char **cause, struct err *e)
{
	struct db_rows *q;
	bool found;

	q = db_query(d,
		"SELECT " FINDING_COLS ", d.facts, d.diff, d.causes, j.cause FROM finding j"
		" LEFT JOIN detail d USING(id)"
		" WHERE j.host=? AND j.check_name=? AND j.held=? AND j.streak>=j.need",
		DB_ARGS(db_text(host), db_text(check), db_int(held)), e);
	found = db_next(q, e);
	if (found) {
		row_finding(q, out);
		out->facts = db_col_dup(q, FINDING_COL_COUNT);
		out->diff = db_col_dup(q, FINDING_COL_COUNT + 1);
		free(out->causes);
		out->causes = db_col_dup(q, FINDING_COL_COUNT + 2);
		if (cause != NULL)
			*cause = db_col_dup(q, FINDING_COL_COUNT + 3);
	}
	if (db_end(q) != 0)
		return -1;
	return found;
}

int reader_finding(
	struct reader *r, const char *host, const char *check, struct finding *out, struct err *e)
{
	int rc;

	*out = (struct finding){0};
	rc = read_finding(reader_db(r, e), host, check, CURRENT, out, NULL, e);
	if (rc == 0)
		return err_set(e, ERR_MISSING, "no finding of %s on %s", check, host);
	return rc < 0 ? -1 : 0;
}

/* Make reader_update read this host again. Call after every write to a host's row or findings. */
int stamp_host(struct store *s, const char *host, struct err *e)
{
	return db_run(s->db, "UPDATE host SET seq=?2 WHERE name=?1 AND seq<>?2",
		DB_ARGS(db_text(host), db_int(s->seq + 1)), e);
}

static int check_host(struct store *s, const char *host, struct err *e)
{
	int64_t found;

	if (db_one_int(&found, 0, s->db, "SELECT 1 FROM host WHERE name=?", DB_ARGS(db_text(host)),
		    e) != 0)
		return -1;
	return found ? 0 : err_set(e, ERR_MISSING, "the accepted fleet.yml has no host %s", host);
}

/* Compute a host's state: "unreachable" if it is down, else the worst state of its findings. */
static int worst_state(struct store *s, const char *host, enum finding_state *out, struct err *e)
{
	struct db_rows *q;
	enum finding_state state;
	bool first = true;

	*out = FINDING_UNKNOWN;
	q = db_query(s->db,
		"SELECT DISTINCT j.state FROM finding j WHERE host=?1 AND held=0"
		" UNION SELECT 'unreachable' FROM host WHERE name=?1 AND error IS NOT NULL"
		" AND NOT EXISTS(SELECT 1 FROM finding WHERE host=?1 AND held=0"
		" AND (judged='unreachable' OR check_name='reachable' AND state='excepted'))",
		DB_ARGS(db_text(host)), e);
	while (db_next(q, e)) {
		if (!finding_state_parse(db_col_text(q, 0), &state))
			continue;
		if (state == FINDING_UNREACHABLE || first ||
			(*out != FINDING_UNREACHABLE &&
				finding_state_rank(state) > finding_state_rank(*out)))
			*out = state;
		first = false;
	}
	return db_end(q);
}

int write_host_state(struct store *s, const char *host, int64_t at_ms, struct err *e)
{
	enum finding_state state;

	if (worst_state(s, host, &state, e) != 0)
		return -1;
	return db_run(s->db, "UPDATE host SET state=?2, since_ms=?3 WHERE name=?1 AND state<>?2",
		DB_ARGS(db_text(host), db_text(finding_state_name(state)), db_int(at_ms)), e);
}

int store_put_host(
	struct store *s, const char *host, int64_t at_ms, const char *error, struct err *e)
{
	bool failed;

	if (write_begin(s, e) != 0)
		return -1;
	failed = check_host(s, host, e) != 0 ||
		 db_run(s->db,
			 "UPDATE host SET checked=1, error=?3, at_ms=CASE WHEN ?3 IS NULL THEN ?2"
			 " ELSE at_ms END WHERE name=?1",
			 DB_ARGS(db_text(host), db_int(at_ms), db_text(error)), e) != 0 ||
		 write_host_state(s, host, at_ms, e) != 0 || stamp_host(s, host, e) != 0 ||
		 write_folded(s, at_ms, e) != 0;
	return write_end(s, failed ? -1 : 0, e);
}

/* What is stored for a check of a host. */
struct stored_finding {
	int64_t ids[2];		  /* row ids of the current and pending finding; 0 = none */
	enum finding_state state; /* the finding's state before exceptions are applied */
	enum finding_state shown; /* the finding's state after exceptions are applied */
	enum finding_condition condition;
	int64_t since_ms;
	int streak;	       /* how often the pending finding was seen in a row; 0 = none */
	int pending_direction; /* 1 if the pending state is worse than the current, -1 if better */
	char *metrics;	       /* packed metrics of the last result, or NULL */
};

static void stored_finish(struct stored_finding *old)
{
	free(old->metrics);
}

/* Return 1 if state `to` is worse than `from`, -1 if better, else 0. */
static int direction(enum finding_state from, enum finding_state to)
{
	int a = finding_state_rank(from), b = finding_state_rank(to);

	return (b > a) - (b < a);
}

static int load_stored(struct store *s, const char *host, const char *check,
	struct stored_finding *out, struct err *e)
{
	struct db_rows *q;

	*out = (struct stored_finding){.state = FINDING_UNKNOWN, .shown = FINDING_UNKNOWN};
	q = db_query(s->db,
		"SELECT held, coalesce(judged, state), cond, since_ms, streak, state, id, "
		"metrics"
		" FROM finding WHERE host=? AND check_name=? ORDER BY held",
		DB_ARGS(db_text(host), db_text(check)), e);
	while (db_next(q, e)) {
		out->ids[db_col_int(q, 0) == PENDING] = db_col_int(q, 6);
		str_set(&out->metrics, db_col_text(q, 7));
		if (db_col_int(q, 0) == PENDING) {
			out->streak = (int)db_col_int(q, 4);
			out->pending_direction = direction(out->state, row_state(q, 1));
			continue;
		}
		out->state = row_state(q, 1);
		out->shown = row_state(q, 5);
		if (!finding_condition_parse(db_col_text(q, 2), &out->condition))
			out->condition = CONDITION_NONE;
		out->since_ms = db_col_int(q, 3);
	}
	return db_end(q);
}

#define ROW_COLS                                                                                   \
	"state, cond, summary, metrics, items, added, removed, fingerprint, at_ms, since_ms,"      \
	" valid_until_ms, every_ms, streak, need, cause, host_values"
#define ROW_ARGS "?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18, ?19, ?20"

/* A finding's row id begins with a hash of the check's name. This keeps the rows that a sweep
 * writes together on few database pages, apart from the rows of checks that seldom run. */
int write_finding_id(struct store *s, const char *check, int64_t *out, struct err *e)
{
	unsigned char hash[SHA256_BYTES];

	if (write_count(s, "finding", out, e) != 0)
		return -1;
	sha256(hash, check, strlen(check));
	*out += (int64_t)(hash[0] << 8 | hash[1]) << 40;
	return 0;
}

static int put_row(struct store *s, const struct finding *f, const struct stored_finding *old,
	enum held held, int64_t since_ms, int streak, int need, const char *cause, struct err *e)
{
	CLEANUP(buf_finish) struct buf metrics = {0}, items = {0};
	CLEANUP_FREE char *causes = causes_of(f);
	int64_t id = old->ids[held];

	pack_metrics(&metrics, f);
	pack_items(&items, f);
	if ((id == 0 && write_finding_id(s, f->check, &id, e) != 0) ||
		db_run(s->db,
			"INSERT INTO finding(id, host, check_name, held, " ROW_COLS ")"
			" VALUES(?1, ?2, ?3, ?4, " ROW_ARGS ")"
			" ON CONFLICT(id) DO UPDATE SET (" ROW_COLS ")=(" ROW_ARGS "),"
			" judged=NULL, excepted=NULL",
			DB_ARGS(db_int(id), db_text(f->host), db_text(f->check), db_int(held),
				db_text(finding_state_name(f->state)),
				db_text(finding_condition_name(f->condition)), db_text(f->summary),
				db_text(metrics.data), db_text(items.data), db_int(f->added),
				db_int(f->removed), db_text(f->fingerprint), db_int(f->at_ms),
				db_int(since_ms), db_int(f->valid_until_ms), db_int(f->every_ms),
				db_int(streak), db_int(need), db_text(cause), db_text(f->values)),
			e) != 0)
		return -1;
	return db_run(s->db,
		"INSERT INTO detail(id, facts, diff, causes) VALUES(?1, ?2, ?3, ?4)"
		" ON CONFLICT(id) DO UPDATE SET facts=?2, diff=?3, causes=?4"
		" WHERE facts IS NOT ?2 OR diff IS NOT ?3 OR causes IS NOT ?4",
		DB_ARGS(db_int(id), db_text(f->facts), db_text(f->diff), db_text(causes)), e);
}

static int delete_pending(struct store *s, const char *host, const char *check, struct err *e)
{
	return db_run(s->db, "DELETE FROM finding WHERE host=? AND check_name=? AND held=1",
		DB_ARGS(db_text(host), db_text(check)), e);
}

/* Store a finding's state without (`judged`) and with exceptions, and the excepted causes. */
static int put_excepted(struct store *s, const struct finding *f, enum finding_state judged,
	const char *covered, struct err *e)
{
	return db_run(s->db,
		"UPDATE finding SET state=?3, judged=nullif(?4, ?3), excepted=?5, since_ms=?6"
		" WHERE host=?1 AND check_name=?2 AND held=0",
		DB_ARGS(db_text(f->host), db_text(f->check), db_text(finding_state_name(f->state)),
			db_text(finding_state_name(judged)), db_text(covered), db_int(f->since_ms)),
		e);
}

static bool has_cause(const char *causes, const struct cause *wanted)
{
	struct cause c;

	while (cause_next(&causes, &c))
		if (str_eq(c.name, wanted->name) && direction(c.state, wanted->state) <= 0)
			return true;
	return false;
}

/*
 * If the finding has a new or worse cause, note the latest recent change of its host that could
 * have led to it, or none. A problem that waited for its confirmation began when it was first seen.
 */
static int put_after_change(
	struct store *s, const struct finding *f, const struct stored_finding *old, struct err *e)
{
	CLEANUP_FREE char *causes = causes_of(f), *before = NULL;
	CLEANUP(doc_freep) struct doc *owners = doc_new_list();
	bool all_new = direction(old->state, f->state) > 0, worse = false;
	enum blame blame = BLAME_NONE;
	int64_t roles;
	const char *at = causes;
	struct cause c;

	if (db_one_text(&before, s->db, "SELECT causes FROM detail WHERE id=?",
		    DB_ARGS(db_int(old->ids[CURRENT])), e) != 0)
		return -1;
	if (!all_new && str_eq(before, causes))
		return 0;
	if (db_one_int(&roles, 0, s->db, "SELECT roles FROM checks WHERE name=?",
		    DB_ARGS(db_text(f->check)), e) != 0)
		return -1;
	while (cause_next(&at, &c)) {
		if (!finding_state_is_problem(c.state) || has_cause(before, &c))
			continue;
		worse = true;
		if (cause_blame(f, &c, (unsigned)roles) > blame)
			blame = cause_blame(f, &c, (unsigned)roles);
		if (cause_blame(f, &c, (unsigned)roles) != BLAME_NONE) {
			CLEANUP_FREE char *owner = cause_owner(f, &c);
			CLEANUP_FREE char *key = xasprintf("%s %s/", f->host, owner);

			doc_push(owners, doc_new_str(key));
		}
	}
	if (!worse && !all_new)
		return 0;
	return blame_recent_change(s,
		&(struct new_problem){.at_ms = f->at_ms,
			.row = old->ids[CURRENT],
			.first_row = old->pending_direction > 0 ? old->ids[PENDING] : 0,
			.blame = blame,
			.owners = owners},
		e);
}

/* Replace the current finding, drop any pending finding, and record a change of state. */
static int make_current(struct store *s, struct finding *f, const struct stored_finding *old,
	const char *cause, struct err *e)
{
	bool first = !old->ids[CURRENT] || old->condition == CONDITION_NOT_CHECKED, same;
	struct finding shown = *f;
	CLEANUP_FREE char *covered = NULL;

	if (!first && finding_state_is_problem(f->state) && put_after_change(s, f, old, e) != 0)
		return -1;
	if ((old->ids[PENDING] && delete_pending(s, f->host, f->check, e) != 0) ||
		read_excepted(s->db, &shown, &covered, e) != 0)
		return -1;
	same = shown.state == old->shown;
	f->since_ms = shown.since_ms = same && !first ? old->since_ms : f->at_ms;
	if (put_row(s, f, old, CURRENT, f->since_ms, 0, 0, NULL, e) != 0 ||
		(covered != NULL && put_excepted(s, &shown, f->state, covered, e) != 0) ||
		update_finding_silence(s, f, e) != 0 ||
		write_events(s, f->host, f->check, f->values, f->at_ms, e) != 0)
		return -1;
	if (!same && !(first && f->state == FINDING_OK) &&
		write_transition(s, &shown, old->shown, cause, e) != 0)
		return -1;
	return same && !first ? 0 : write_host_state(s, f->host, f->at_ms, e);
}

int write_excepted(
	struct store *s, const char *host, const char *check, const char *cause, struct err *e)
{
	CLEANUP(stored_finish) struct stored_finding old = {0};
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP_FREE char *covered = NULL;
	int rc;

	if (load_stored(s, host, check, &old, e) != 0)
		return -1;
	rc = read_finding(s->db, host, check, CURRENT, &f, NULL, e);
	if (rc != 1)
		return rc;
	f.state = old.state;
	f.at_ms = clock_wall(s->clock);
	if (read_excepted(s->db, &f, &covered, e) != 0)
		return -1;
	if (finding_state_rank(f.state) > finding_state_rank(old.shown) &&
		write_finding_silence_end(s, host, check, "an exception ended", e) != 0)
		return -1;
	if (f.state != old.shown) {
		f.since_ms = f.at_ms;
		if (write_transition(s, &f, old.shown, cause, e) != 0)
			return -1;
	}
	if (put_excepted(s, &f, old.state, covered, e) != 0 ||
		write_host_state(s, host, f.at_ms, e) != 0)
		return -1;
	return stamp_host(s, host, e);
}

static int touch_current(
	struct store *s, const char *host, const char *check, int64_t at_ms, struct err *e)
{
	return db_run(s->db,
		"UPDATE finding SET at_ms=?3 WHERE host=?1 AND check_name=?2 AND held=0 AND "
		"at_ms<?3",
		DB_ARGS(db_text(host), db_text(check), db_int(at_ms)), e);
}

/* Record, for the briefing, a failure that was seen too few times (`fail_after`) to be reported. */
static int put_blip(struct store *s, const struct finding *f, struct err *e)
{
	return db_run(s->db,
		"REPLACE INTO blip SELECT host, check_name, state, summary, since_ms, ? FROM "
		"finding"
		" WHERE host=? AND held=1 AND check_name=?",
		DB_ARGS(db_int(f->at_ms), db_text(f->host), db_text(f->check)), e);
}

static int put_finding(struct store *s, struct finding *f, const struct stored_finding *old,
	int fail_after, int recover_after, const char *cause, struct err *e)
{
	int change = direction(old->state, f->state);
	int need = change > 0 ? fail_after : recover_after;
	int streak = old->pending_direction == change ? old->streak + 1 : 1;
	bool checking = old->condition == CONDITION_CHECKING; /* stored metrics may be stale */

	if ((old->pending_direction > 0 && change <= 0 && put_blip(s, f, e) != 0) ||
		write_series(s, f, checking ? "" : old->metrics, e) != 0 ||
		stamp_host(s, f->host, e) != 0)
		return -1;
	if (!old->ids[CURRENT] || old->condition == CONDITION_NOT_CHECKED || checking ||
		change == 0 || streak >= need)
		return make_current(s, f, old, cause, e);
	f->since_ms = old->since_ms;
	if (put_row(s, f, old, PENDING, f->at_ms, streak, need, cause, e) != 0)
		return -1;
	return touch_current(s, f->host, f->check, f->at_ms, e);
}

int store_put_finding(struct store *s, struct finding *f, int fail_after, int recover_after,
	const char *cause, const struct sample *samples, size_t sample_count, struct err *e)
{
	CLEANUP(stored_finish) struct stored_finding old = {0};
	bool failed;

	if (write_begin(s, e) != 0)
		return -1;
	failed = check_host(s, f->host, e) != 0 ||
		 load_stored(s, f->host, f->check, &old, e) != 0 ||
		 put_finding(s, f, &old, fail_after, recover_after, cause, e) != 0 ||
		 write_samples(s, f, samples, sample_count, e) != 0;
	return write_end(s, failed ? -1 : 0, e);
}

int store_refresh_finding(struct store *s, struct finding *f, int64_t *until_ms, struct err *e)
{
	CLEANUP(stored_finish) struct stored_finding old = {0};
	int64_t sampled_ms;

	if (f->state != FINDING_OK)
		return 0;
	if (load_stored(s, f->host, f->check, &old, e) != 0 ||
		db_one_int(&sampled_ms, INT64_MAX, s->db,
			"SELECT at_ms FROM sample WHERE host=? AND check_name=? AND pos=0",
			DB_ARGS(db_text(f->host), db_text(f->check)), e) != 0)
		return -1;
	if (old.state != FINDING_OK || old.ids[PENDING] || sampled_ms > f->at_ms ||
		sampled_ms <= f->at_ms - SAMPLES_MS)
		return 0;
	if (write_begin(s, e) != 0 || write_end(s, put_finding(s, f, &old, 1, 1, NULL, e), e) != 0)
		return -1;
	*until_ms = sampled_ms + SAMPLES_MS;
	return 1;
}

int store_put_checking(
	struct store *s, const char *host, const char *check, const char *summary, struct err *e)
{
	int rc;

	if (write_begin(s, e) != 0)
		return -1;
	rc = db_run(s->db,
		"UPDATE finding SET cond=?3, summary=?4, fingerprint=?4, items=NULL, added=0,"
		" removed=0 WHERE host=?1 AND check_name=?2 AND held=0 AND (state='drift' OR "
		"cond=?5)",
		DB_ARGS(db_text(host), db_text(check),
			db_text(finding_condition_name(CONDITION_CHECKING)), db_text(summary),
			db_text(finding_condition_name(CONDITION_NO_REFERENCE))),
		e);
	if (rc == 0 && db_changes(s->db) > 0)
		rc = delete_pending(s, host, check, e) != 0 ? -1 : stamp_host(s, host, e);
	return write_end(s, rc, e);
}

static int touch_finding(
	struct store *s, const char *host, const char *check, int64_t at_ms, struct err *e)
{
	CLEANUP(stored_finish) struct stored_finding old = {0};
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP_FREE char *cause = NULL;
	int rc;

	if (touch_current(s, host, check, at_ms, e) != 0 ||
		db_run(s->db,
			"UPDATE finding SET streak=streak+1, at_ms=?3"
			" WHERE host=?1 AND check_name=?2 AND held=1",
			DB_ARGS(db_text(host), db_text(check), db_int(at_ms)), e) != 0)
		return -1;
	if (db_changes(s->db) == 0)
		return 0;
	rc = read_finding(s->db, host, check, PENDING, &f, &cause, e);
	if (rc != 1)
		return rc;
	if (load_stored(s, host, check, &old, e) != 0)
		return -1;
	return make_current(s, &f, &old, cause, e);
}

static int touch_findings(struct store *s, const char *host, const char *const *checks, size_t n,
	int64_t at_ms, struct err *e)
{
	int64_t before = db_total_changes(s->db);
	CLEANUP(strs_finish) struct strs all = {0};

	if (checks == NULL) {
		if (read_strs(&all, s->db,
			    "SELECT check_name FROM finding WHERE host=? AND held=0 AND cond<>?",
			    DB_ARGS(db_text(host),
				    db_text(finding_condition_name(CONDITION_NOT_CHECKED))),
			    e) != 0)
			return -1;
		checks = (const char *const *)all.v;
		n = all.n;
	}
	for (size_t i = 0; i < n; i++)
		if (touch_finding(s, host, checks[i], at_ms, e) != 0)
			return -1;
	return db_total_changes(s->db) == before ? 0 : stamp_host(s, host, e);
}

int store_touch_findings(struct store *s, const char *host, const char *const *checks, size_t n,
	int64_t at_ms, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, touch_findings(s, host, checks, n, at_ms, e), e);
}
