#include "config.h"

#include "store/past.h"

#include <stdio.h>

#include "store/internal.h"

#define SLICE 1000 /* keys */

void past_entry_finish(struct past_entry *x)
{
	switch (x->type) {
	case PAST_COMMIT:
		commit_row_finish(&x->commit);
		break;
	case PAST_EVENT:
		host_event_finish(&x->event);
		break;
	case PAST_TRANSITION:
		transition_finish(&x->transition);
		break;
	case PAST_MOVED:
	case PAST_PROPOSED:
		snap_proposal_finish(&x->proposal);
		break;
	case PAST_TYPE_COUNT:
		break;
	}
}

/* A slice has the keys from ?1 to ?2, the times from ?3 to before ?4, the host ?5, the check ?6,
 * and the hints ?7 to ?9. ?10 is true if the scope has a test. */
/* clang-format off */
#define IN_PERIOD(time) " AND " time " BETWEEN ?3 AND ?4 - 1"
#define OF_FINDING " AND (?5 ISNULL OR host=?5) AND (?6 ISNULL OR check_name=?6)"
#define HINTED(has) " AND (?7 ISNULL OR " has("?7") " OR ?8 NOTNULL AND (" has("?8") \
	" OR ?9 NOTNULL AND (" has("?9") ")))"

#define TESTED(texts) " AND (NOT ?10 OR passes(at_ms, host, check_name, " texts "))"

#define COMMIT_HAS(x) "subject LIKE " x " OR body LIKE " x " OR paths LIKE " x \
	" OR author LIKE " x " OR id LIKE " x
#define PROPOSAL_HAS(x) "title LIKE " x " OR hosts LIKE " x " OR proposer LIKE " x \
	" OR ifnull(full_id, 'P-' || n) LIKE " x \
	" OR +n IN (SELECT proposal FROM topic WHERE kind='agent' AND name LIKE " x ")"
/* A proposal's state has other words on the screen than in the store. */
#define MOVE_HAS(x) x " NOTNULL"

/* Routine updates come and go daily. Only a decision about one is an event. */
#define PROPOSALS(time, has) "SELECT " LISTED_PROPOSAL_COLS " FROM proposal" \
	" WHERE n BETWEEN ?1 AND ?2" IN_PERIOD(time) HINTED(has) \
	" AND NOT (proposer IS '" PROPOSER_UPDATES "' AND state IN ('proposed', 'withdrawn'))" \
	" AND iif(?6 ISNULL," \
	"  ?5 ISNULL OR instr(char(10) || hosts || char(10), char(10) || ?5 || char(10))," \
	"  EXISTS(SELECT 1 FROM topic WHERE proposal=n AND kind='finding'" \
	"   AND name=ifnull(?5, substr(name, 1, instr(name, ' ') - 1)) || ' ' || ?6))"

static const struct {
	const char *next; /* the highest key up to ?1 */
	const char *slice;
} queries[PAST_TYPE_COUNT] = {
	[PAST_COMMIT] = {"SELECT -min(pos) FROM log WHERE pos>=-?1",
		"SELECT " COMMIT_COLS ", -pos FROM log WHERE pos BETWEEN -?2 AND -?1"
		IN_PERIOD("at_ms") HINTED(COMMIT_HAS) " ORDER BY pos"},
	[PAST_EVENT] = {"SELECT max(id) FROM event WHERE id<=?1",
		"SELECT " EVENT_COLS " FROM event WHERE id BETWEEN ?1 AND ?2"
		IN_PERIOD("at_ms") OF_FINDING TESTED("text") " ORDER BY id DESC"},
	/* Old versions have stored the first result of a check, also if it was ok. */
	[PAST_TRANSITION] = {"SELECT max(id) FROM transition WHERE id<=?1",
		"SELECT " TRANSITION_COLS " FROM transition t WHERE id BETWEEN ?1 AND ?2"
		IN_PERIOD("+at_ms") OF_FINDING TESTED("summary, cause, became")
		" AND (was<>'unknown' OR became<>'ok' OR EXISTS(SELECT 1 FROM transition"
		"  WHERE host=t.host AND check_name=t.check_name AND id<t.id)) ORDER BY id DESC"},
	/* A mirror has no commits. */
	[PAST_MOVED] = {"SELECT max(n) FROM proposal WHERE n<=?1", PROPOSALS("moved_ms", MOVE_HAS)
		" AND state<>'proposed' AND (state<>'committed' OR full_id NOTNULL)"
		" ORDER BY n DESC"},
	[PAST_PROPOSED] = {"SELECT max(n) FROM proposal WHERE n<=?1",
		PROPOSALS("created_ms", PROPOSAL_HAS) " ORDER BY n DESC"},
};
/* clang-format on */

/* A % or _ in the hint only lets more entries through. Caller frees. */
static char *like_pattern(const char *hint)
{
	return hint ? xasprintf("%%%s%%", hint) : NULL;
}

static void row_entry(struct db_rows *q, struct past_entry *x)
{
	switch (x->type) {
	case PAST_COMMIT:
		row_commit(q, &x->commit);
		x->at_ms = x->commit.at_ms;
		x->key = db_col_int(q, COMMIT_COL_COUNT);
		break;
	case PAST_EVENT:
		row_event(q, &x->event);
		x->at_ms = x->event.at_ms;
		x->key = x->event.id;
		break;
	case PAST_TRANSITION:
		row_transition(q, &x->transition);
		x->at_ms = x->transition.at_ms;
		x->key = x->transition.id;
		break;
	case PAST_MOVED:
	case PAST_PROPOSED:
		row_listed_proposal(q, &x->proposal);
		x->at_ms = x->type == PAST_MOVED ? x->proposal.moved_ms : x->proposal.created_ms;
		x->key = db_col_int(q, 0);
		break;
	case PAST_TYPE_COUNT:
		break;
	}
}

struct testing {
	const struct past_scope *scope;
	struct past_entry entry;
	void *arg;
};

/* The entry borrows the texts of TESTED. */
static bool test_row(void *arg, int64_t at_ms, const char *const *texts)
{
	struct testing *t = arg;
	struct past_entry *x = &t->entry;
	char *const *v = (char *const *)texts;

	x->at_ms = at_ms;
	if (x->type == PAST_EVENT) {
		x->event = (struct host_event){
			.at_ms = at_ms, .host = v[0], .check = v[1], .text = v[2]};
	} else {
		x->transition = (struct transition){.at_ms = at_ms,
			.host = v[0],
			.check = v[1],
			.summary = v[2],
			.cause = v[3]};
		if (!finding_state_parse(v[4], &x->transition.to))
			x->transition.to = FINDING_UNKNOWN;
	}
	return t->scope->test(t->arg, x);
}

/* Move the cursor to the highest key up to `most`. */
static int seek(int64_t *cursor, int64_t most, struct db *d, enum past_type type, struct err *e)
{
	return db_one_int(cursor, PAST_END, d, queries[type].next, DB_ARGS(db_int(most)), e);
}

int reader_past(struct reader *r, enum past_type type, const struct past_scope *scope,
	int64_t *cursor, past_fn *fn, void *arg, struct err *e)
{
	CLEANUP_FREE char *first = like_pattern(scope->hints[0]),
			  *second = like_pattern(scope->hints[1]),
			  *third = like_pattern(scope->hints[2]);
	struct db *d = reader_db(r, e);
	struct testing testing = {.scope = scope, .entry.type = type, .arg = arg};
	struct db_rows *q;
	int64_t low;

	if (!d)
		return -1;
	if (*cursor == PAST_FIRST && seek(cursor, PAST_FIRST, d, type, e))
		return -1;
	if (*cursor == PAST_END)
		return 0;
	low = *cursor - SLICE + 1;

	const struct db_arg args[] = {db_int(low), db_int(*cursor), db_int(scope->period.from_ms),
		db_int(scope->period.until_ms), db_text(scope->host), db_text(scope->check),
		db_text(first), db_text(second), db_text(third), db_int(scope->test != NULL)};
	bool is_tested = type == PAST_EVENT || type == PAST_TRANSITION;

	db_set_test(d, test_row, &testing);
	q = db_query(d, queries[type].slice, args, sizeof args / sizeof *args - !is_tested, e);
	while (db_next(q, e)) {
		struct past_entry x = {.type = type};

		row_entry(q, &x);
		fn(arg, &x);
	}
	db_set_test(d, NULL, NULL);
	return db_end(q) ? -1 : seek(cursor, low - 1, d, type, e);
}

void reader_map(struct reader *r)
{
	struct db *d = reader_db(r, NULL);

	if (d)
		db_map(d);
}

int reader_past_extent(struct reader *r, struct past_extent *out, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT printf('%d %d %d %d %s', first, (SELECT max(id) FROM transition),"
		" (SELECT max(id) FROM event), unlisted, (SELECT id FROM log ORDER BY pos)),"
		" (SELECT at_ms FROM transition WHERE id=first AND id>1), unlisted NOTNULL"
		" FROM (SELECT (SELECT min(id) FROM transition) AS first,"
		" (SELECT min(pos) FROM log WHERE paths IS NULL) AS unlisted)",
		DB_NONE, e);

	*out = (struct past_extent){0};
	if (db_next(q, e)) {
		snprintf(out->version, sizeof out->version, "%s", db_col_text(q, 0));
		out->expired_ms = db_col_int(q, 1);
		out->lacks_paths = db_col_int(q, 2);
	}
	return db_end(q);
}

int64_t reader_transition_end(struct reader *r, const struct transition *t)
{
	struct err e;
	int64_t at_ms;

	return db_one_int(&at_ms, 0, reader_db(r, &e),
		       "SELECT at_ms FROM transition WHERE host=? AND check_name=? AND id>?"
		       " ORDER BY id LIMIT 1",
		       DB_ARGS(db_text(t->host), db_text(t->check), db_int(t->id)), &e)
		       ? 0
		       : at_ms;
}
