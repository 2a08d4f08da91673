#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/guests.h"
#include "model/outage.h"
#include "store/findings/alert.h"
#include "store/findings/pack.h"
#include "store/internal.h"

#define FINISHED_MAX 200 /* maximum number of finished proposals of a kind in a snapshot */

/* Copy one of the store's key-value settings into the matching member of the snapshot. */
static void set_field(struct snapshot *s, const char *key, const char *value)
{
	const struct {
		const char *key;
		char **text;
		int *number;
		bool *flag;
	} fields[] = {
		{.key = "estate", .text = &s->estate},
		{.key = "repo", .text = &s->repo},
		{.key = "branch", .text = &s->branch},
		{.key = "accepted", .text = &s->accepted},
		{.key = "server_error", .text = &s->server_error},
		{.key = "frozen", .text = &s->frozen},
		{.key = "auto_stopped", .text = &s->auto_stopped},
		{.key = "remote_error", .text = &s->remote_error},
		{.key = "exposed", .text = &s->exposed},
		{.key = "channel_error", .text = &s->channel_error},
		{.key = MOVED_PARAM, .text = &s->moved},
		{.key = "incoming", .number = &s->incoming},
		{.key = "edits", .number = &s->edits},
		{.key = "incoming_rewritten", .flag = &s->incoming_rewritten},
		{.key = "mirror", .flag = &s->mirror},
		{.key = "on_demand", .flag = &s->on_demand},
		{.key = "no_channel", .flag = &s->no_channel},
		{.key = "agent_seen", .flag = &s->agent_seen},
		{.key = "agent_separated", .flag = &s->agent_separated},
	};

	if (str_eq(key, "unpushed_ms"))
		s->unpushed_ms = strtoll(value, NULL, 10);
	if (str_eq(key, "sweep_every_ms"))
		s->sweep.every_ms = strtoll(value, NULL, 10);
	if (str_eq(key, "sweep_next_ms"))
		s->sweep.next_ms = strtoll(value, NULL, 10);
	for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
		if (!str_eq(key, fields[i].key))
			continue;
		if (fields[i].text != NULL)
			*fields[i].text = xstrdup(value);
		else if (fields[i].number != NULL)
			*fields[i].number = (int)strtol(value, NULL, 10);
		else
			*fields[i].flag = str_eq(value, "1");
	}
}

static int read_meta(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;

	if (db_one_int(&s->seq, 0, d, "SELECT n FROM counter WHERE name='seq'", DB_NONE, e) != 0 ||
		db_one_int(&s->fleet_seq, 0, d, "SELECT n FROM counter WHERE name='fleet'", DB_NONE,
			e) != 0)
		return -1;
	q = db_query(d, "SELECT name, value FROM meta WHERE name NOT GLOB 'offers *'", DB_NONE, e);
	while (db_next(q, e))
		set_field(s, db_col_text(q, 0), db_col_text(q, 1));
	return db_end(q);
}

static int read_sweep(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q = db_query(d,
		"SELECT started_ms, ended_ms, hosts_total, hosts_done,"
		" (SELECT ended_ms FROM sweep WHERE ended_ms>0 ORDER BY id DESC LIMIT 1)"
		" FROM sweep ORDER BY id DESC LIMIT 1",
		DB_NONE, e);

	if (db_next(q, e)) {
		s->sweep.started_ms = db_col_int(q, 0);
		s->sweep.ended_ms = db_col_int(q, 1);
		s->sweep.hosts_total = (int)db_col_int(q, 2);
		s->sweep.hosts_done = (int)db_col_int(q, 3);
		s->sweep.last_ended_ms = db_col_int(q, 4);
	}
	return db_end(q);
}

static int read_sites(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q =
		db_query(d, "SELECT name, own, swept_ms, every_ms, problem FROM site ORDER BY name",
			DB_NONE, e);

	while (db_next(q, e))
		*ARR_ADD(s->sites, s->site_count, s->site_cap) =
			(struct snap_site){.name = db_col_dup(q, 0),
				.own = db_col_int(q, 1),
				.swept_ms = db_col_int(q, 2),
				.every_ms = db_col_int(q, 3),
				.problem = db_col_dup(q, 4)};
	return db_end(q);
}

#define HOST_STATE_COLS "state, checked, since_ms, at_ms, error"

static void row_host_state(struct db_rows *q, struct snap_host *h)
{
	h->state = row_state(q, 0);
	h->checked = db_col_int(q, 1) != 0;
	h->since_ms = h->reason_ms = db_col_int(q, 2);
	h->at_ms = db_col_int(q, 3);
	free(h->error);
	h->error = db_col_dup(q, 4);
}

static int read_hosts(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q = db_query(d,
		"SELECT " HOST_STATE_COLS ", name, behind, guest FROM host ORDER BY pos", DB_NONE,
		e);

	while (db_next(q, e)) {
		struct snap_host *h = ARR_ADD(s->hosts, s->host_count, s->host_cap);

		row_host_state(q, h);
		h->name = db_col_dup(q, 5);
		h->behind = db_col_dup(q, 6);
		h->identity = db_col_dup(q, 7);
	}
	s->hosts_pending = s->host_count;
	snapshot_index(s);
	return db_end(q);
}

/* Read the address, transport, tags and groups of the next `count` hosts not yet read. */
static int read_details(struct db *d, struct snapshot *s, size_t count, struct err *e)
{
	size_t at = s->host_count - s->hosts_pending;
	struct db_rows *q = db_query(d,
		"SELECT address, transport, tags, groups FROM host ORDER BY pos LIMIT ? OFFSET "
		"?",
		DB_ARGS(db_int((int64_t)count), db_int((int64_t)at)), e);

	while (db_next(q, e)) {
		struct snap_host *h = &s->hosts[at++];

		h->address = db_col_dup(q, 0);
		h->transport = db_col_dup(q, 1);
		strs_split(&h->tags, db_col_text(q, 2), '\n');
		strs_split(&h->groups, db_col_text(q, 3), '\n');
	}
	return db_end(q);
}

#define HOST_FINDINGS "SELECT " FINDING_COLS " FROM finding j WHERE host=?1 AND held=0"

static const char all_findings[] = HOST_FINDINGS " ORDER BY check_name";
/* Select a host's findings that are not ok, have an alert, or tell which guest or node it is, or
 * which project a failing container belongs to. instr() is faster than a subquery. */
static const char problems[] = HOST_FINDINGS
	" AND (state<>'ok' OR instr((SELECT ','||group_concat(check_name)||','"
	" FROM alert WHERE host=?1), ','||check_name||',')"
	" OR check_name IN ('quorum', '" GUESTS_CHECK "') OR (check_name='" COVERAGE_CHECK "'"
	" AND (SELECT guest FROM host WHERE name=?1) IS NOT NULL)"
	" OR (check_name='compose' AND EXISTS (SELECT 1 FROM finding"
	"  WHERE host=?1 AND check_name='containers' AND state<>'ok'))) ORDER BY check_name";

static struct finding *add_finding(struct snapshot *s, const struct snap_check *check)
{
	size_t cap = s->finding_cap;
	struct finding *f = ARR_ADD(s->findings, s->finding_count, s->finding_cap);

	if (cap != s->finding_cap)
		s->check_of = xreallocarray(s->check_of, s->finding_cap, sizeof *s->check_of);
	s->check_of[s->finding_count - 1] = check;
	return f;
}

static int append_findings(
	struct db *d, struct snapshot *s, struct snap_host *h, const char *sql, struct err *e)
{
	struct db_rows *q = db_query(d, sql, DB_ARGS(db_text(h->name)), e);

	h->first_finding = s->finding_count;
	for (h->finding_count = 0; db_next(q, e); h->finding_count++)
		row_finding(q, add_finding(s, snapshot_check(s, db_col_text(q, 1))));
	snapshot_sum_host(s, h);
	return db_end(q);
}

/* Read the details and findings of up to `hosts` hosts that have none yet. */
static int read_pending(struct db *d, struct snapshot *s, size_t hosts, struct err *e)
{
	if (hosts > s->hosts_pending)
		hosts = s->hosts_pending;
	if (hosts > 0 && read_details(d, s, hosts, e) != 0)
		return -1;
	for (; hosts > 0; hosts--, s->hosts_pending--)
		if (append_findings(d, s, &s->hosts[s->host_count - s->hosts_pending], all_findings,
			    e) != 0)
			return -1;
	return 0;
}

static void compute_summary(struct snapshot *s)
{
	snapshot_sum(s);
	guests_find(s);
	outages_find(s);
}

/* Reload a host's findings in place. Returns 1 if the host no longer has the same checks. */
static int replace_findings(struct db *d, struct snapshot *s, struct snap_host *h, struct err *e)
{
	size_t at = h->first_finding, end = at + h->finding_count;
	struct db_rows *q;
	bool more;

	q = db_query(d, all_findings, DB_ARGS(db_text(h->name)), e);
	while ((more = db_next(q, e)) && at < end &&
		str_eq(s->findings[at].check, db_col_text(q, 1))) {
		finding_finish(&s->findings[at]);
		row_finding(q, &s->findings[at++]);
	}
	snapshot_sum_host(s, h);
	if (db_end(q) != 0)
		return -1;
	return more || at < end;
}

/* Reload the hosts that changed after sequence number `seq`. Returns 1 if the snapshot must be
 * rebuilt instead. If `written` is not NULL, only flag the hosts there, without reading
 * findings. */
static int replace_hosts(
	struct db *d, struct snapshot *s, int64_t seq, bool *written, struct err *e)
{
	struct db_rows *q;
	int rc = 0;

	q = db_query(d, "SELECT " HOST_STATE_COLS ", pos, name FROM host WHERE seq>?",
		DB_ARGS(db_int(seq)), e);
	while (db_next(q, e)) {
		size_t pos = (size_t)db_col_int(q, 5);
		struct snap_host *h = pos < s->host_count ? &s->hosts[pos] : NULL;

		if (h == NULL || !str_eq(h->name, db_col_text(q, 6))) {
			rc = 1;
			break;
		}
		row_host_state(q, h);
		if (written != NULL)
			written[pos] = true;
		else if (snapshot_has_findings(s, h) && (rc = replace_findings(d, s, h, e)) != 0)
			break;
	}
	if (db_end(q) != 0)
		return -1;
	return rc;
}

static int read_checks(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q = db_query(d,
		"SELECT name, title, runbook, pane, has_logs, view_name, columns, steps, params,"
		" roles FROM checks ORDER BY name",
		DB_NONE, e);

	while (db_next(q, e)) {
		struct snap_check *c = ARR_ADD(s->checks, s->check_count, s->check_cap);

		c->name = db_col_dup(q, 0);
		c->title = db_col_dup(q, 1);
		c->runbook = db_col_dup(q, 2);
		if (!pane_parse(db_col_text(q, 3), &c->pane))
			c->pane = PANE_NONE;
		c->has_logs = db_col_int(q, 4);
		c->view = db_col_dup(q, 5);
		unpack_columns(&c->columns, db_col_text(q, 6));
		c->steps = db_col_dup(q, 7);
		c->params = db_col_dup(q, 8);
		c->roles = (unsigned)db_col_int(q, 9);
	}
	return db_end(q);
}

/* Sort waiting proposals first, and within each group the newest first. */
static int compare_proposals(const void *a, const void *b)
{
	const struct snap_proposal *x = a, *y = b;
	bool x_waits = proposal_state_waits(x->state), y_waits = proposal_state_waits(y->state);
	long long x_n = proposal_number(x->id), y_n = proposal_number(y->id);

	if (x_waits != y_waits)
		return x_waits ? -1 : 1;
	if (x_n != y_n)
		return x_n < y_n ? 1 : -1;
	/* Sort by creation time next, because proposals of other sites have no number. */
	if (x->created_ms != y->created_ms)
		return x->created_ms < y->created_ms ? 1 : -1;
	return strcmp(y->id, x->id);
}

/* True if a finished proposal ran commands on hosts, but was not committed to git. */
static bool is_unrecorded(const struct snap_proposal *p)
{
	if (p->state == PROPOSAL_UNCOMMITTED)
		return true;
	return str_empty(p->commit) && proposal_state_needs_record(p->state);
}

void row_listed_proposal(struct db_rows *q, struct snap_proposal *out)
{
	row_snap_proposal(q, out);
	if (!db_col_null(q, SNAP_PROPOSAL_COL_COUNT))
		str_set(&out->id, db_col_text(q, SNAP_PROPOSAL_COL_COUNT));
	out->rolled_back = db_col_int(q, SNAP_PROPOSAL_COL_COUNT + 1);
	out->cancelled = db_col_int(q, SNAP_PROPOSAL_COL_COUNT + 2);
	out->agent = db_col_dup(q, SNAP_PROPOSAL_COL_COUNT + 3);
	out->revertible = db_col_int(q, SNAP_PROPOSAL_COL_COUNT + 4);
	out->blocked = db_col_int(q, SNAP_PROPOSAL_COL_COUNT + 5);
	out->unrecorded = is_unrecorded(out);
}

static int read_proposal(struct db *d, struct snap_proposal *p, int64_t n, struct err *e)
{
	struct db_rows *q = db_query(d, "SELECT " LISTED_PROPOSAL_COLS " FROM proposal WHERE n=?",
		DB_ARGS(db_int(n)), e);

	if (db_next(q, e))
		row_listed_proposal(q, p);
	if (db_end(q) != 0)
		return -1;
	if (!proposal_state_waits(p->state))
		return 0;
	return read_strs(&p->findings, d,
		"SELECT name FROM topic WHERE proposal=? AND kind='finding'", DB_ARGS(db_int(n)),
		e);
}

/* Read from the records of offers (server/change/state/offer_record.h) what was left out of them.
 */
static int read_left_out(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q = db_query(d,
		"SELECT json_extract(record.value, '$.id'), meta.name, package.key"
		" FROM meta, json_each(meta.value) record, json_each(record.value, '$.without') "
		"package"
		" WHERE meta.name GLOB 'offers *' AND instr(meta.value, '\"without\"')",
		DB_NONE, e);

	while (db_next(q, e)) {
		struct snap_proposal *p =
			(struct snap_proposal *)snapshot_proposal(s, db_col_text(q, 0));

		if (!p)
			continue;
		str_set(&p->left_out_of, strrchr(db_col_text(q, 1), ' ') + 1);
		strs_add(&p->left_out, db_col_text(q, 2));
	}
	return db_end(q) != 0 ? -1 : 0;
}

/* Read all open proposals, and at most `most` finished ones of each kind. */
static int read_proposals(struct db *d, struct snapshot *s, size_t most, struct err *e)
{
	struct db_rows *q;
	size_t finished[2] = {0}; /* without and with a commit, so that a flood hides no change */
	int rc = 0;

	q = db_query(
		d, "SELECT n, state, commit_id NOTNULL FROM proposal ORDER BY n DESC", DB_NONE, e);
	while (!rc && db_next(q, e)) {
		enum proposal_state state;

		if (proposal_state_parse(db_col_text(q, 1), &state) &&
			proposal_state_is_final(state) && finished[db_col_int(q, 2)]++ >= most &&
			db_col_int(q, 0) != s->proposal_kept)
			s->proposals_omitted++;
		else
			rc = read_proposal(d,
				ARR_ADD(s->proposals, s->proposal_count, s->proposal_cap),
				db_col_int(q, 0), e);
	}
	if (db_end(q) != 0 || rc)
		return -1;
	arr_sort(s->proposals, s->proposal_count, sizeof *s->proposals, compare_proposals);
	return read_left_out(d, s, e);
}

static int reread_proposals(struct reader *r, struct snapshot *s, size_t most, struct err *e)
{
	snap_proposals_free(TAKE(s->proposals), s->proposal_count);
	s->proposal_count = s->proposal_cap = s->proposals_omitted = 0;
	return read_proposals(reader_db(r, e), s, most, e);
}

int reader_all_proposals(struct reader *r, struct snapshot *s, struct err *e)
{
	return reread_proposals(r, s, SIZE_MAX, e);
}

int reader_keep_proposal(struct reader *r, struct snapshot *s, const char *id, struct err *e)
{
	if (!s->proposals_omitted || snapshot_proposal(s, id))
		return 0;
	s->proposal_kept = proposal_number(id);
	return reread_proposals(r, s, FINISHED_MAX, e);
}

static int count_silences(struct db *d, struct snapshot *s, struct err *e)
{
	for (int i = 0; i < SILENCE_TYPE_COUNT; i++) {
		int64_t n;

		if (db_one_int(&n, 0, d,
			    "SELECT count(*) FROM silence WHERE kind=? AND ended IS NULL"
			    " AND NOT " SQL_BEGINS_LATER,
			    DB_ARGS(db_text(silence_table[i].stored)), e) != 0)
			return -1;
		s->silences[i] = (size_t)n;
	}
	return 0;
}

static int read_server(struct db *d, struct snapshot *s, struct err *e)
{
	if (read_meta(d, s, e) != 0 || read_sweep(d, s, e) != 0 || count_silences(d, s, e) != 0 ||
		(s->mirror && read_sites(d, s, e) != 0))
		return -1;
	return read_proposals(d, s, FINISHED_MAX, e);
}

static bool can_reuse_fleet(const struct snapshot *s, const struct snapshot *old)
{
	return old != NULL && old->seq != 0 && s->seq >= old->seq && s->fleet_seq == old->fleet_seq;
}

/* Refresh the hosts and move them from the old snapshot to the new. Returns 1 if impossible. */
static int reuse_fleet(
	struct db *d, struct snapshot *s, struct snapshot *old, size_t hosts, struct err *e)
{
	int rc;

	if (!can_reuse_fleet(s, old))
		return 1;
	rc = replace_hosts(d, old, old->seq, NULL, e);
	if (rc != 0)
		return rc;
	if (read_pending(d, old, hosts, e) != 0)
		return -1;
	snapshot_move_fleet(s, old);
	return 0;
}

static int read_all(
	struct db *d, struct snapshot *s, struct snapshot *old, size_t hosts, struct err *e)
{
	int rc;

	s->proposal_kept = old != NULL ? old->proposal_kept : 0;
	if (read_server(d, s, e) != 0)
		return -1;
	rc = reuse_fleet(d, s, old, hosts, e);
	if (rc != 1)
		return rc;
	if (read_checks(d, s, e) != 0 || read_hosts(d, s, e) != 0)
		return -1;
	return read_pending(d, s, hosts, e);
}

static void note_failing(const struct reader *r, struct snapshot *s)
{
	CLEANUP_FREE char *path = path_join(r->dir, STORE_FAILING_NAME);

	if (!file_exists(path))
		return;
	free(s->server_error);
	s->server_error = xasprintf(
		"results are out of date, as the server cannot store them: check the disk of %s",
		r->dir);
}

int reader_update(struct reader *r, struct snapshot **snap, size_t hosts, struct err *e)
{
	struct db *d = reader_db(r, e);
	struct snapshot *s;
	int rc;

	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	s = xcalloc(1, sizeof *s);
	rc = read_all(d, s, *snap, hosts, e);
	db_rollback(d);
	note_failing(r, s);
	snapshot_free(rc == 0 ? *snap : s);
	if (rc == 0)
		*snap = s;
	else if (*snap != NULL)
		(*snap)->seq = 0; /* the snapshot is half updated, so force a full reload */
	if (*snap != NULL) {
		compute_summary(*snap);
		if (!(*snap)->mirror) /* hosts of several sites do not share one bastion */
			outages_merge_total(*snap);
	}
	return rc;
}

int reader_snapshot(struct reader *r, struct snapshot **out, struct err *e)
{
	*out = NULL;
	return reader_update(r, out, SIZE_MAX, e);
}

/* Reload the problems of only the hosts marked in `written`; NULL means all hosts. */
static int merge_problems(struct db *d, struct snapshot *s, const bool *written, struct err *e)
{
	struct snapshot old = *s;
	int rc = 0;

	s->findings = NULL;
	s->check_of = NULL;
	s->finding_count = s->finding_cap = s->hosts_pending = 0;
	for (size_t i = 0; rc == 0 && i < s->host_count; i++) {
		struct snap_host *h = &s->hosts[i];

		if (written == NULL || written[i]) {
			rc = append_findings(d, s, h, problems, e);
			continue;
		}
		for (size_t k = h->first_finding; k < h->first_finding + h->finding_count; k++) {
			*add_finding(s, old.check_of[k]) = old.findings[k];
			old.findings[k] = (struct finding){0};
		}
		h->first_finding = s->finding_count - h->finding_count;
	}
	findings_free(old.findings, old.finding_count);
	free(old.check_of);
	return rc;
}

static int read_problems(struct db *d, struct snapshot *s, struct snapshot *old, struct err *e)
{
	if (read_meta(d, s, e) != 0 || read_sweep(d, s, e) != 0)
		return -1;
	if (can_reuse_fleet(s, old)) {
		CLEANUP_FREE bool *written = xcalloc(old->host_count, sizeof *written);
		int rc = replace_hosts(d, old, old->seq, written, e);

		if (rc == 0) {
			snapshot_move_fleet(s, old);
			rc = merge_problems(d, s, written, e);
		}
		if (rc != 1)
			return rc;
	}
	if (read_checks(d, s, e) != 0 || read_hosts(d, s, e) != 0 ||
		read_details(d, s, s->host_count, e) != 0)
		return -1;
	return merge_problems(d, s, NULL, e);
}

/* Read the proposals only if a message may have to name one. */
static int read_named_proposals(struct db *d, struct snapshot *s, struct err *e)
{
	for (size_t i = 0; i < s->finding_count; i++)
		if (s->findings[i].after_change && finding_state_is_problem(s->findings[i].state))
			return read_proposals(d, s, FINISHED_MAX, e);
	return 0;
}

int reader_problems(struct reader *r, struct snapshot **snap, struct err *e)
{
	struct db *d = reader_db(r, e);
	struct snapshot *s = xcalloc(1, sizeof *s);
	int rc = -1;

	if (d != NULL && db_begin(d, e) == 0) {
		rc = read_problems(d, s, *snap, e) != 0 ? -1 : read_named_proposals(d, s, e);
		db_rollback(d);
	}
	snapshot_free(*snap);
	*snap = rc == 0 ? s : NULL;
	if (rc == 0)
		compute_summary(s);
	else
		snapshot_free(s);
	return rc;
}
