#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "model/outage.h"
#include "store/internal.h"

#define FINISHED_MAX 200 /* newest finished proposals in a snapshot */

/* Copy a value that store_set wrote into its field. */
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
		{.key = "remote_error", .text = &s->remote_error},
		{.key = "incoming", .number = &s->incoming},
		{.key = "edits", .number = &s->edits},
		{.key = "incoming_rewritten", .flag = &s->incoming_rewritten},
		{.key = "on_demand", .flag = &s->on_demand},
		{.key = "agent_seen", .flag = &s->agent_seen},
		{.key = "agent_separated", .flag = &s->agent_separated},
	};

	if (str_eq(key, "unpushed_ms"))
		s->unpushed_ms = strtoll(value, NULL, 10);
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
	int rc;

	if (db_one_int(&s->seq, 0, d, "SELECT n FROM counter WHERE name='seq'", DB_NONE, e) != 0 ||
		db_query(&q, d, "SELECT name, value FROM meta", DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1)
		set_field(s, db_col_text(q, 0), db_col_text(q, 1));
	db_end(q);
	return rc;
}

static int read_sweep(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;
	int rc;

	if (db_query(&q, d,
		    "SELECT started_ms, ended_ms, hosts_total, hosts_done FROM sweep"
		    " ORDER BY id DESC LIMIT 1",
		    DB_NONE, e) != 0)
		return -1;
	rc = db_next(q, e);
	if (rc == 1) {
		s->sweep.started_ms = db_col_int(q, 0);
		s->sweep.ended_ms = db_col_int(q, 1);
		s->sweep.hosts_total = (int)db_col_int(q, 2);
		s->sweep.hosts_done = (int)db_col_int(q, 3);
	}
	db_end(q);
	return rc < 0 ? -1 : 0;
}

static int read_hosts(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;
	int rc;

	if (db_query(&q, d,
		    "SELECT name, address, transport, tags, groups, state, looked, since_ms, at_ms,"
		    " error, behind FROM host ORDER BY pos",
		    DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		struct snap_host *h = ARR_ADD(s->hosts, s->host_count, s->host_cap);

		h->name = db_col_dup(q, 0);
		h->address = db_col_dup(q, 1);
		h->transport = db_col_dup(q, 2);
		if (!db_col_null(q, 3))
			strs_split(&h->tags, db_col_text(q, 3), '\n');
		if (!db_col_null(q, 4))
			strs_split(&h->groups, db_col_text(q, 4), '\n');
		h->state = row_state(q, 5);
		h->looked = db_col_int(q, 6) != 0;
		h->since_ms = db_col_int(q, 7);
		h->at_ms = db_col_int(q, 8);
		h->error = db_col_dup(q, 9);
		h->behind = db_col_dup(q, 10);
	}
	db_end(q);
	return rc;
}

/* Read them in the order of the hosts, so that each host has one slice of the list. */
static int read_findings(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;
	size_t host = 0;
	int rc;

	if (db_query(&q, d,
		    "SELECT " FINDING_COLS " FROM host h CROSS JOIN judgement j"
		    " ON j.host=h.name AND j.held=0 ORDER BY h.pos, j.chk",
		    DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		struct finding *f = ARR_ADD(s->findings, s->finding_count, s->finding_cap);

		row_finding(q, f);
		while (host < s->host_count && !str_eq(s->hosts[host].name, f->host))
			host++;
		if (host == s->host_count)
			break;
		if (s->hosts[host].finding_count++ == 0)
			s->hosts[host].first_finding = s->finding_count - 1;
	}
	db_end(q);
	return rc < 0 ? -1 : 0;
}

int read_fleet(struct db *d, struct snapshot *s, struct err *e)
{
	if (read_hosts(d, s, e) != 0 || read_findings(d, s, e) != 0)
		return -1;
	for (size_t i = 0; i < s->host_count; i++) {
		const struct finding *f = snapshot_reason(s, &s->hosts[i]);

		if (f != NULL && f->state == FINDING_UNREACHABLE && f->condition == CONDITION_DOWN)
			s->hosts[i].down = f;
	}
	outages_find(s);
	return 0;
}

static int read_checks(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;
	int rc;

	if (db_query(&q, d, "SELECT name, title, runbook, pane FROM chk ORDER BY name", DB_NONE,
		    e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		struct snap_check *c = ARR_ADD(s->checks, s->check_count, s->check_cap);

		c->name = db_col_dup(q, 0);
		c->title = db_col_dup(q, 1);
		c->runbook = db_col_dup(q, 2);
		if (!pane_parse(db_col_text(q, 3), &c->pane))
			c->pane = PANE_NONE;
	}
	db_end(q);
	return rc;
}

/* Waiting ones first, then the newest. */
static int compare_proposals(const void *a, const void *b)
{
	const struct snap_proposal *x = a, *y = b;
	bool x_waits = proposal_state_waits(x->state), y_waits = proposal_state_waits(y->state);
	long long x_n = proposal_number(x->id), y_n = proposal_number(y->id);

	if (x_waits != y_waits)
		return x_waits ? -1 : 1;
	return x_n < y_n ? 1 : x_n > y_n ? -1 : 0;
}

/* True if commands of the change ran, it has ended, and git has no record of that. */
static bool is_unrecorded(const struct snap_proposal *p, bool reconciled)
{
	if (p->state == PROPOSAL_UNCOMMITTED)
		return true;
	return str_empty(p->commit) && proposal_state_needs_record(p->state) &&
	       (p->state != PROPOSAL_REJECTED || reconciled);
}

static int read_proposals(struct db *d, struct snapshot *s, struct err *e)
{
	struct db_rows *q;
	size_t finished = 0;
	int rc;

	if (db_query(&q, d,
		    "SELECT " SNAP_PROPOSAL_COLS ", state='rejected' AND outcome LIKE "
		    "'%\"reconciled\":%' FROM proposal ORDER BY n DESC",
		    DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		enum proposal_state state;
		struct snap_proposal *p;

		if (proposal_state_parse(db_col_text(q, 5), &state) &&
			proposal_state_is_final(state) && finished++ >= FINISHED_MAX)
			continue;
		p = ARR_ADD(s->proposals, s->proposal_count, s->proposal_cap);
		row_snap_proposal(q, p);
		p->unrecorded = is_unrecorded(p, db_col_int(q, 12));
	}
	db_end(q);
	if (s->proposal_count > 0)
		qsort(s->proposals, s->proposal_count, sizeof *s->proposals, compare_proposals);
	return rc;
}

static int read_all(struct db *d, struct snapshot *s, struct err *e)
{
	if (read_meta(d, s, e) != 0 || read_sweep(d, s, e) != 0 || read_fleet(d, s, e) != 0 ||
		read_checks(d, s, e) != 0)
		return -1;
	return read_proposals(d, s, e);
}

int reader_snapshot(struct reader *r, struct snapshot **out, struct err *e)
{
	struct db *d = reader_db(r, e);
	struct snapshot *s;
	int rc;

	*out = NULL;
	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	s = xcalloc(1, sizeof *s);
	rc = read_all(d, s, e);
	db_rollback(d);
	if (rc == 0)
		*out = s;
	else
		snapshot_free(s);
	return rc;
}
