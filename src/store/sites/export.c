#include "config.h"

#include "store/sites/export.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "store/findings/pack.h"
#include "store/internal.h"
#include "store/past.h"

#define BATCH_BYTES ((size_t)1 << 20)
#define POINT_HOSTS 200 /* maximum hosts per call of export_points */
#define POINT_BATCHES 4

void export_set_finish(struct export_set *x)
{
	buf_finish(&x->head);
	for (size_t i = 0; i < x->batch_count; i++)
		buf_finish(&x->batches[i].json);
	free(x->batches);
	*x = (struct export_set){0};
}

/* Append a record to the export, starting a new batch if the last is full. Values may be NULL. */
static void add_record(struct export_set *x, enum record_type type, const char *const *values)
{
	const struct record_row *row = &record_table[type];
	struct export_batch *b = x->batch_count ? &x->batches[x->batch_count - 1] : NULL;

	if (b && b->type == type && b->json.len < BATCH_BYTES) {
		b->json.data[b->json.len - 1] = ','; /* overwrite the list's closing bracket */
	} else {
		b = ARR_ADD(x->batches, x->batch_count, x->batch_cap);
		b->type = type;
		buf_addc(&b->json, '[');
	}
	for (size_t i = 0; row->fields[i].name; i++) {
		const char *value = values[i] ? values[i] : "";

		buf_addf(&b->json, "%c\"%s\":", i ? ',' : '{', row->fields[i].name);
		if (!*value && row->fields[i].type == RECORD_REAL)
			buf_adds(&b->json, "null");
		else
			json_write_str(&b->json, value, strnlen(value, RECORD_TEXT_MAX));
	}
	buf_adds(&b->json, "}]");
}

/* Add a record for each row of a query, which has a column per field and the parameter `after`. */
static int add_rows(struct export_set *x, enum record_type type, struct db *d, const char *sql,
	int64_t after, struct err *e)
{
	struct db_rows *q = db_query(d, sql, DB_ARGS(db_int(after)), e);

	while (db_next(q, e)) {
		const char *values[RECORD_FIELDS_MAX] = {0};

		for (int i = 0; record_table[type].fields[i].name; i++)
			values[i] = db_col_text(q, i);
		add_record(x, type, values);
	}
	return db_end(q);
}

/* Format a number as a string that is valid until the end of the enclosing block. */
#define NUMBER(n) format_number((char[24]){0}, (n))

static const char *format_number(char *out, int64_t n)
{
	snprintf(out, 24, "%" PRId64, n);
	return out;
}

/* Export a finding to other sites, but omit f->causes, which can quote file contents. */
static void add_finding(struct export_set *x, const struct finding *f, int64_t sweep_every_ms)
{
	CLEANUP(buf_finish) struct buf metrics = {0}, items = {0};

	pack_metrics(&metrics, f);
	pack_items(&items, f);
	add_record(x, RECORD_FINDING,
		(const char *const[]){f->host, f->check, finding_state_name(f->state),
			finding_condition_name(f->condition), f->summary, metrics.data, items.data,
			f->values, NUMBER(f->added), NUMBER(f->removed), f->fingerprint,
			NUMBER(f->at_ms), NUMBER(f->since_ms),
			NUMBER(f->every_ms > sweep_every_ms ? f->every_ms : sweep_every_ms),
			NUMBER(f->differs), NUMBER(f->rules_fired), NUMBER(f->silenced),
			NUMBER(f->host_silenced)});
}

/* Export the hosts that changed after sequence number `seq`, including the findings. */
static int add_hosts(
	struct export_set *x, struct db *d, int64_t seq, int64_t every_ms, struct err *e)
{
	struct db_rows *q;

	if (add_rows(x, RECORD_HOST, d,
		    "SELECT name, pos, address, transport, tags, groups, behind, state, checked,"
		    " since_ms, at_ms, error FROM host WHERE seq>?",
		    seq, e) != 0)
		return -1;
	q = db_query(d,
		"SELECT " FINDING_COLS " FROM finding j"
		" WHERE held=0 AND host IN (SELECT name FROM host WHERE seq>?)",
		DB_ARGS(db_int(seq)), e);
	while (db_next(q, e)) {
		CLEANUP(finding_finish) struct finding f = {0};

		row_finding(q, &f);
		add_finding(x, &f, every_ms);
	}
	return db_end(q);
}

/* Export the proposals that wait, and the newest. Proposals lack sequence numbers, so a hash
 * detects changes. */
static int add_proposals(struct export_set *x, struct db *d, int64_t *hash, struct err *e)
{
	CLEANUP(buf_finish) struct buf all = {0};
	char hex[SHA256_HEX];

	if (add_rows(x, RECORD_PROPOSAL, d,
		    "SELECT n, created_ms, moved_ms, state, title, proposer, hosts, commit_id,"
		    " question, (SELECT name FROM topic WHERE proposal=n AND kind='agent'),"
		    " (SELECT group_concat(name, char(10)) FROM topic WHERE proposal=n"
		    " AND kind='finding') FROM proposal WHERE n IN (SELECT n FROM proposal"
		    " ORDER BY state IN ('proposed', 'outdated', 'approved') DESC, n DESC LIMIT ?)"
		    " ORDER BY n DESC",
		    PAST_SITE_PROPOSALS, e) != 0)
		return -1;
	for (size_t i = 0; i < x->batch_count; i++)
		buf_add(&all, x->batches[i].json.data, x->batches[i].json.len);
	sha256_hex(hex, buf_str(&all), all.len);
	hex[15] = '\0';
	*hash = strtoll(hex, NULL, 16);
	return 0;
}

/* Export transitions. Cut each cause at its first comma or colon, where private text begins. */
static int add_transitions(struct export_set *x, struct db *d, int64_t after, struct err *e)
{
	return add_rows(x, RECORD_TRANSITION, d,
		"SELECT id, at_ms, host, check_name, was, became, summary,"
		" substr(cause, 1, instr(replace(cause, ':', ',') || ',', ',') - 1)"
		" FROM transition WHERE id>? ORDER BY id",
		after, e);
}

struct position {
	int64_t created; /* creation time, which identifies the store */
	int64_t seq, fleet_seq;
	int64_t transition, transition_ms; /* id and time of the last change of a finding's state */
	int64_t proposals;		   /* hash of the exported proposals */
};

#define POSITION(f) "%" f " %" f " %" f " %" f " %" f " %" f

static struct position parse_position(const char *text)
{
	struct position p;

	if (sscanf(text, POSITION("18" SCNd64), &p.created, &p.seq, &p.fleet_seq, &p.transition,
		    &p.transition_ms, &p.proposals) != 6)
		return (struct position){0};
	return p;
}

#define COUNTER(name) "(SELECT n FROM counter WHERE name='" name "')"
#define VALUE(name) "(SELECT value FROM meta WHERE name='" name "')"
#define HAS_VALUE(name) "EXISTS" VALUE(name)

/*
 * Read the store's current export position into *to, and the server's status into `head`. Set *gap
 * if history since the previous export (`from`) is missing. Ignore incomplete sweeps and sweeps
 * dated in the future.
 */
static int read_state(struct position *to, bool *gap, struct doc *head, struct db *d,
	const struct position *from, int64_t now_ms, struct err *e)
{
	/* clang-format off */
	static const char sql[] =
		"SELECT " COUNTER("created") ", " COUNTER("seq") ", " COUNTER("fleet") ","
		" (SELECT max(id) FROM transition),"
		" (SELECT at_ms FROM transition ORDER BY id DESC LIMIT 1),"
		" (SELECT at_ms FROM transition WHERE id=?),"
		" (SELECT max(at_ms) FROM (SELECT at_ms FROM host UNION ALL"
		"  SELECT ended_ms FROM sweep WHERE hosts_done>=hosts_total) WHERE at_ms<? + 5000),"
		" coalesce(" VALUE("sweep_every_ms") ", 60000),"
		" CASE WHEN " VALUE("server_error") "='" STORE_STOPPED "' THEN 'its server was stopped'"
		"  WHEN " HAS_VALUE("server_error") " THEN 'its server reports an error'"
		"  WHEN " HAS_VALUE("channel_error") " THEN 'a channel cannot deliver'"
		"  WHEN " HAS_VALUE("frozen") " THEN 'changes are frozen' ELSE '' END";
	/* clang-format on */
	struct db_rows *q;
	bool found;

	q = db_query(d, sql, DB_ARGS(db_int(from->transition), db_int(now_ms)), e);
	found = db_next(q, e);
	if (found) {
		*to = (struct position){.created = db_col_int(q, 0),
			.seq = db_col_int(q, 1),
			.fleet_seq = db_col_int(q, 2),
			.transition = db_col_int(q, 3),
			.transition_ms = db_col_int(q, 4)};
		*gap = from->created && (to->created != from->created || to->seq < from->seq ||
						db_col_int(q, 5) != from->transition_ms);
		if (db_col_int(q, 6))
			doc_set_int(head, "sweep_age_ms", now_ms - db_col_int(q, 6));
		doc_set_int(head, "every_ms", db_col_int(q, 7));
		doc_set_str(head, "problem", db_col_text(q, 8));
	}
	if (db_end(q) != 0)
		return -1;
	return found ? 0 : -1;
}

static int add_changes(
	struct export_set *x, struct db *d, struct position from, int64_t now_ms, struct err *e)
{
	CLEANUP(doc_freep) struct doc *head = doc_new_map();
	CLEANUP_FREE char *position = NULL;
	struct position to = {0};
	bool gap = false, fleet;

	if (read_state(&to, &gap, head, d, &from, now_ms, e) != 0)
		return -1;
	if (gap)
		from = (struct position){0};
	if (to.seq == from.seq)
		return 0;
	fleet = !from.created || to.fleet_seq != from.fleet_seq;
	if (add_proposals(x, d, &to.proposals, e) != 0)
		return -1;
	if (to.proposals == from.proposals)
		export_set_finish(x);
	if ((fleet && add_rows(x, RECORD_CHECK, d,
			      "SELECT name, title, runbook, pane, view_name, columns FROM checks "
			      "LIMIT ?",
			      -1, e) != 0) ||
		add_hosts(x, d, fleet ? -1 : from.seq, doc_get_int(head, "every_ms", 0), e) != 0 ||
		add_transitions(x, d, from.transition, e) != 0)
		return -1;
	position = xasprintf(POSITION(PRId64), to.created, to.seq, to.fleet_seq, to.transition,
		to.transition_ms, to.proposals);
	doc_set_str(head, "position", position);
	doc_set_bool(head, "fleet", fleet);
	doc_set_bool(head, "proposals", to.proposals != from.proposals);
	doc_set_bool(head, "gap", gap);
	json_write(&x->head, head);
	return 0;
}

int export_changes(struct export_set *out, struct reader *r, const char *position, int64_t now_ms,
	struct err *e)
{
	struct db *d = reader_db(r, e);
	int rc;

	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	rc = add_changes(out, d, parse_position(position), now_ms, e);
	db_rollback(d);
	return rc;
}

static void add_series(struct export_set *x, const char *host, const struct series *s)
{
	CLEANUP_FREE char *name = xstrndup(s->name, 200); /* shortened to fit a database index */

	for (size_t i = 0; i < s->point_count; i++) {
		const struct series_point *p = &s->points[i];
		const double reals[] = {p->low, p->high, p->last};
		char hour[TIME_RFC3339], texts[3][32] = {{0}};

		time_format(hour, p->at_s * 1000);
		for (size_t k = 0; k < 3; k++)
			if (isfinite(reals[k]))
				snprintf(texts[k], sizeof texts[k], "%.17g", reals[k]);
		add_record(x, RECORD_POINT,
			(const char *const[]){
				host, s->check, name, s->unit, hour, texts[0], texts[1], texts[2]});
	}
}

static int add_points(
	struct export_set *x, struct db *d, int64_t from_s, char **after, struct err *e)
{
	for (int i = 0; i < POINT_HOSTS && x->batch_count <= POINT_BATCHES; i++) {
		CLEANUP_FREE char *last = TAKE(*after);
		struct series *series;
		size_t n;
		int rc;

		if (db_one_text(after, d, "SELECT min(name) FROM host WHERE name>?",
			    DB_ARGS(db_text(last ? last : "")), e) != 0)
			return -1;
		if (*after == NULL)
			return 0;
		rc = read_hours(d, *after, from_s, &series, &n, e);
		for (size_t k = 0; rc == 0 && k < n; k++)
			add_series(x, *after, &series[k]);
		series_list_free(series, n);
		if (rc != 0)
			return -1;
	}
	return 0;
}

int export_points(
	struct export_set *out, struct reader *r, int64_t from_s, char **after, struct err *e)
{
	struct db *d = reader_db(r, e);
	int rc;

	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	rc = add_points(out, d, from_s, after, e);
	db_rollback(d);
	return rc;
}
