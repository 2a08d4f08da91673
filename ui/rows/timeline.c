/* The timeline: changes of state, proposals and commits in one list, the newest first. */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "config/runner/boundary.h"
#include "store/read.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

#define TRANSITIONS_MAX 1000 /* maximum number of state changes in the timeline */
#define PROPOSALS_MAX 500
#define COMMITS_MAX 500
#define TOGETHER_MS 60000 /* equal state changes this close in time share a timeline row */
#define NAMED_MAX 3	  /* a timeline row names at most this many hosts */
#define HOUR_MS INT64_C(3600000)
#define APPLIED_DAYS 90 /* for how long a change counts as recent */

static struct row *add_event(struct list *l, char *key, int64_t at_ms, const char *who)
{
	struct row *r = list_add(l, key);

	free(key);
	r->age_ms = at_ms;
	r->name = xstrdup(who);
	return r;
}

/* ---- changes of state ---- */

struct event {
	const struct transition *t;
	int64_t until_ms; /* time of the finding's next state change; 0 if none */
	bool taken;	  /* true if the event is already part of a row, or is hidden */
};

static int by_finding(const void *a, const void *b)
{
	const struct transition *x = (*(struct event *const *)a)->t,
				*y = (*(struct event *const *)b)->t;
	int c = strcmp(x->host, y->host);

	c = c ? c : strcmp(x->check, y->check);
	return c ? c : (x->id > y->id) - (x->id < y->id);
}

/* Turn state changes into timeline events, hiding a check's first result if ok. Caller frees. */
static struct event *events_of(const struct transition *t, size_t n)
{
	struct event *v = xcalloc(n + 1, sizeof *v);
	CLEANUP_FREE struct event **sorted = xcalloc(n + 1, sizeof *sorted);

	for (size_t i = 0; i < n; i++)
		(sorted[i] = &v[i])->t = &t[i];
	qsort(sorted, n, sizeof *sorted, by_finding);
	for (size_t i = 0; i < n; i++) {
		struct event *x = sorted[i], *before = i ? sorted[i - 1] : NULL;

		if (before && str_eq(before->t->host, x->t->host) &&
			str_eq(before->t->check, x->t->check))
			before->until_ms = x->t->at_ms;
		else
			x->taken = n < TRANSITIONS_MAX && x->t->from == FINDING_UNKNOWN &&
				   x->t->to == FINDING_OK;
	}
	return v;
}

static bool is_alike(const struct event *a, const struct event *b)
{
	return !b->taken && str_eq(a->t->check, b->t->check) && a->t->to == b->t->to &&
	       str_eq(a->t->summary, b->t->summary) && str_eq(a->t->cause, b->t->cause) &&
	       !a->until_ms == !b->until_ms && llabs(a->until_ms - b->until_ms) < TOGETHER_MS;
}

/* How long a state lasted: "still", "for 2h", or NULL if unknown. Caller frees. */
static char *duration_text(const struct event *x, const struct rows_input *in)
{
	const struct finding *f = snapshot_finding(in->snap, x->t->host, x->t->check);
	struct buf out = {0};

	if (x->t->to == FINDING_OK)
		return NULL;
	if (!x->until_ms)
		return xstrdup(
			f && !f->expired && !finding_is_stale(f, in->now_ms) ? "still" : NULL);
	buf_adds(&out, "for ");
	table_format(&out, UNIT_SECONDS,
		&(struct value){.number = fmax(1, (double)(x->until_ms - x->t->at_ms) / 1000)}, 0);
	return buf_take(&out);
}

/* Add one timeline row for the state change x[0] and for similar changes on other hosts. */
static void add_transition(struct list *l, struct event *x, size_t n, const struct rows_input *in)
{
	const struct transition *t = x->t;
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *summary = localize_times(t->summary ? t->summary : "", in->now_ms);
	CLEANUP_FREE char *names = NULL, *count = NULL;
	struct row *r;

	strs_add(&hosts, t->host);
	for (size_t i = 1; i < n && llabs(t->at_ms - x[i].t->at_ms) < TOGETHER_MS; i++)
		if (is_alike(x, &x[i]) && !strs_has(&hosts, x[i].t->host)) {
			strs_add(&hosts, x[i].t->host);
			x[i].taken = true;
		}
	strs_sort(&hosts);
	names = strs_join(&hosts, ", ");
	count = xasprintf("%zu hosts", hosts.n);
	r = add_event(
		l, xasprintf("%lld", (long long)t->id), t->at_ms, hosts.n > 1 ? count : t->host);
	r->sign = true;
	r->state = t->to;
	r->dim = t->to == FINDING_OK;
	r->text = xasprintf("%s: %s%s%s%s%s%s", t->check,
		t->to != FINDING_OK ? ""
		: *summary	    ? "ok again; "
				    : "ok again",
		hosts.n > 1 && hosts.n <= NAMED_MAX ? names : "",
		hosts.n > 1 && hosts.n <= NAMED_MAX ? ": " : "", summary, t->cause ? "; " : "",
		t->cause ? t->cause : "");
	r->right = duration_text(x, in);
	r->status = xasprintf("%s → %s on %.200s: %s", finding_state_name(t->from),
		finding_state_name(t->to), names, summary);
	r->hosts = strs_join(&hosts, "\n");
	r->subject.type = hosts.n > 1 ? SUBJECT_CHECK : SUBJECT_PLAIN;
	r->subject.name = hosts.n > 1 ? xstrdup(t->check) : NULL;
	r->subject.host = hosts.n > 1 ? NULL : xstrdup(t->host);
	r->subject.check = hosts.n > 1 ? NULL : xstrdup(t->check);
}

/* Add state changes to the timeline. Return the time before which some were omitted, or 0. */
static int64_t add_transitions(struct list *l, const struct rows_input *in)
{
	CLEANUP_FREE struct event *events = NULL;
	struct transition *t;
	int64_t cut;
	size_t n;

	if (reader_transitions(
		    in->reader, in->about->host, in->about->check, TRANSITIONS_MAX, &t, &n, NULL))
		return 0;
	events = events_of(t, n);
	for (size_t i = 0; i < n; i++)
		if (!events[i].taken)
			add_transition(l, &events[i], n - i, in);
	cut = n == TRANSITIONS_MAX ? t[n - 1].at_ms : 0;
	transitions_free(t, n);
	return cut;
}

/* ---- what a host has logged ---- */

/* Add the logins, upgrades and boots that the host's checks report. The host can forge them. */
static void add_logged(struct list *l, const struct rows_input *in)
{
	const struct snap_host *h = snapshot_host(in->snap, in->about->host);

	for (size_t i = 0; h && i < h->finding_count; i++) {
		const struct finding *f = &in->snap->findings[h->first_finding + i];

		for (int k = 0;; k++) {
			CLEANUP_FREE char *name = xasprintf(VALUE_EVENT "%d", k);
			struct value v;
			struct row *r;

			if (!values_get(f->values, name, &v))
				break;
			if (!(v.number > 0 && v.number * 1000 <= (double)in->now_ms))
				continue;
			r = add_event(l, xasprintf("%s/%s", f->check, name),
				(int64_t)v.number * 1000, h->name);
			r->text = xstrndup(v.text, v.len);
			r->status = xasprintf("%s reports: %s", h->name, r->text);
			subject_copy(
				&r->subject, &(struct subject){.host = h->name, .check = f->check});
		}
	}
}

/* ---- proposals ---- */

static struct row *add_proposal_event(struct list *l, const struct snap_proposal *p,
	const char *what, int64_t at_ms, const char *who)
{
	struct row *r = add_event(l, xasprintf("%s %s", p->id, what), at_ms, who);

	r->subject.proposal = xstrdup(p->id);
	r->hosts = strs_join(&p->hosts, "\n");
	r->status = xasprintf("%s by %s: %s", p->id, p->proposer, p->title);
	return r;
}

/* Add a proposal's creation and latest state to the timeline. "Committed" is omitted because the
 * commit has its own row, except in the view of all sites. */
static void add_proposal(struct list *l, const struct snap_proposal *p, bool mirror)
{
	bool waits = p->state == PROPOSAL_PROPOSED;
	struct row *r;

	/* Routine updates come and go daily. Only a decision about one is an event. */
	if (str_eq(p->proposer, PROPOSER_UPDATES) && (waits || p->state == PROPOSAL_WITHDRAWN))
		return;
	if (!waits && (mirror || p->state != PROPOSAL_COMMITTED)) {
		r = add_proposal_event(l, p, "moved", p->moved_ms, p->id);
		r->state = rows_proposal_severity(p->state);
		r->sign = r->state == FINDING_CRIT || r->state == FINDING_WARN;
		r->text = xasprintf(
			"%s: %s", proposal_status(p), str_empty(p->note) ? p->title : p->note);
	}
	r = add_proposal_event(l, p, "proposed", p->created_ms, p->agent ? p->agent : p->proposer);
	r->text = xasprintf("proposed %s: %s", p->id, p->title);
	r->right = waits ? xstrdup("waiting") : NULL;
}

static bool is_about(const struct snap_proposal *p, const struct subject *about)
{
	if (!about->check)
		return !about->host || strs_has(&p->hosts, about->host);
	for (size_t i = 0; i < p->findings.n; i++) {
		CLEANUP_FREE char *host = xstrdup(p->findings.v[i]);
		char *check = host;

		strsep(&check, " ");
		if (str_eq(check, about->check) && (!about->host || str_eq(host, about->host)))
			return true;
	}
	return false;
}

/* ---- commits ---- */

/* Return the ops repo path to which the timeline is limited, or NULL for all. Caller frees. */
static char *path_of(const struct subject *s)
{
	const struct subject_row *type = &subject_table[s->type];
	const char *host = s->host ? s->host : s->hosts;

	if (type->document)
		return xasprintf("%s%s%s", type->directory, s->name, type->suffix);
	if (!host)
		return NULL;
	return xasprintf("refs/%s%s%s%s", host, s->check ? "/" : "", s->check ? s->check : "",
		s->check && s->item && *s->item == '/' ? s->item : "");
}

/* True if one of `lines` equals `text`, or is a path below the directory `text`. */
static bool has_line(const char *lines, const char *text)
{
	for (const char *at = lines; at && (at = strstr(at, text)); at++)
		if ((at == lines || at[-1] == '\n') && strchr("/\n", at[strlen(text)]))
			return true;
	return false;
}

static bool has_trailer(const struct commit_row *c, const char *key, const char *value)
{
	CLEANUP_FREE char *line = xasprintf("%s: %s", key, value);

	return c->body && has_line(c->body + rows_reason_length(c->body), line);
}

/* True if the commit edits the host's boundary, or edits fleet.yml and the title names the host. */
static bool changes_settings(const struct commit_row *c, const char *host)
{
	CLEANUP_FREE char *boundary = xasprintf(BOUNDARY_DIR "%s", host),
			  *listed = xasprintf("%s,", host);
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, c->subject, ' ');
	return has_line(c->paths, boundary) ||
	       (has_line(c->paths, "fleet.yml") &&
		       (strs_has(&words, host) || strs_has(&words, listed)));
}

static bool changes_check(const struct commit_row *c, const char *check)
{
	for (const char *at = c->paths; at && (at = strstr(at, "refs/")); at++) {
		const char *name = at + strlen("refs/") + strcspn(at + strlen("refs/"), "/\n");

		if ((at == c->paths || at[-1] == '\n') && *name == '/' &&
			str_starts(name + 1, check) && strchr("/\n", name[1 + strlen(check)]))
			return true;
	}
	return has_trailer(c, "Runbook", check);
}

/* True if the commit belongs in the timeline of in->about, whose path in the repo is `path`. */
static bool concerns(const struct commit_row *c, const struct rows_input *in, const char *path)
{
	const struct subject *about = in->about;
	const struct finding *f;

	if (about->check && !about->host)
		return changes_check(c, about->check);
	if (!path || has_line(c->paths, path))
		return true;
	if (about->host && !about->check && changes_settings(c, about->host))
		return true;
	if (!about->host || !has_trailer(c, "Host", about->host))
		return false;
	if (!about->check || about->item)
		return !about->item || has_trailer(c, "File", about->item);
	f = snapshot_finding(in->snap, about->host, about->check);
	for (size_t i = 0; f && i < f->item_count; i++)
		if (has_trailer(c, "File", f->items[i].name))
			return true;
	return has_trailer(c, "Runbook", about->check);
}

/* The paths, hosts and files of a commit, one per line, for the filter to search. Caller frees. */
static char *words_of(const struct commit_row *c)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	struct buf out = {0};

	buf_adds(&out, c->paths ? c->paths : "");
	strs_split(&lines, c->body ? c->body + rows_reason_length(c->body) : "", '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], "Host: ") || str_starts(lines.v[i], "File: "))
			buf_addf(&out, "%s\n", strchr(lines.v[i], ' ') + 1);
	return buf_take(&out);
}

static void add_commits(struct list *l, const struct rows_input *in)
{
	CLEANUP_FREE char *path = path_of(in->about);
	struct commit_row *rows;
	size_t n;

	if (reader_log(in->reader, COMMITS_MAX, &rows, &n, NULL))
		return;
	for (const struct commit_row *c = rows; c && c < rows + n; c++) {
		CLEANUP_FREE char *why =
			xstrndup(c->body ? c->body : "", rows_reason_length(c->body));
		struct row *r;

		if (!concerns(c, in, path))
			continue;
		why[strcspn(why, "\n")] = '\0';
		r = add_event(l, xstrdup(c->id), c->at_ms, c->author);
		r->text = xasprintf("%s%s%s", c->subject, *why ? "; why: " : "", why);
		r->right = xstrndup(c->id, 7);
		r->status = xasprintf("%.7s by %s: %s", c->id, c->author, *why ? why : c->subject);
		if (l->filter.text)
			r->hosts = words_of(c);
		r->subject.type = SUBJECT_COMMIT;
		r->subject.name = xstrdup(c->id);
		r->subject.item = xstrdup(path);
	}
	commit_rows_free(rows, n);
}

size_t rows_reason_length(const char *body)
{
	const char *last = body, *gap;

	if (!body)
		return 0;
	while ((gap = strstr(last, "\n\n")) && gap[2])
		last = gap + 2;
	return str_starts(last, "Approved-by: ") || strstr(last, "\nApproved-by: ")
		       ? (size_t)(last - body)
		       : strlen(body);
}

/* ---- the list ---- */

static int newest_first(const void *a, const void *b)
{
	const struct row *x = *(struct row *const *)a, *y = *(struct row *const *)b;

	if (x->age_ms / 1000 != y->age_ms / 1000)
		return x->age_ms < y->age_ms ? 1 : -1;
	return (x > y) - (x < y);
}

/* Sort the newest rows first. Within a second keep the order, since git's times are no finer. */
static void sort_by_time(struct list *l)
{
	CLEANUP_FREE struct row **order = xcalloc(l->row_count + 1, sizeof *order);
	struct row *sorted = xcalloc(l->row_count + 1, sizeof *sorted);

	for (size_t i = 0; i < l->row_count; i++)
		order[i] = &l->rows[i];
	qsort(order, l->row_count, sizeof *order, newest_first);
	for (size_t i = 0; i < l->row_count; i++)
		sorted[i] = *order[i];
	free(l->rows);
	l->rows = sorted;
	l->row_cap = l->row_count + 1;
}

/* Add a separator line, unless the user has filtered or sorted the timeline. */
static void add_separator(struct list *l, int64_t at_ms, const char *text)
{
	struct row *r;

	if (l->filter.text || *l->order.column || l->order.reverse)
		return;
	r = list_add(l, NULL);
	r->age_ms = at_ms;
	r->text = xasprintf("── %s ──", text);
}

/* Note that the cause of a drift is unknown, lest the last commit's author be blamed. */
static void explain_drift(struct list *l)
{
	for (size_t i = 0; i < l->row_count; i++)
		if (l->rows[i].sign && l->rows[i].state == FINDING_DRIFT) {
			add_separator(l, l->rows[i].age_ms,
				"author unknown; the host's page lists logins");
			return;
		}
}

static void timeline_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	bool of_file = subject_table[in->about->type].document, has_news = false;
	int64_t cut = 0, looked = in->visit->listed.at_ms;

	(void)source;
	l->clock = true;
	if (!in->reader)
		return;
	add_commits(l, in);
	if (!in->about->check)
		add_logged(l, in);
	if (!of_file)
		cut = add_transitions(l, in);
	for (size_t i = 0; !of_file && i < s->proposal_count && i < PROPOSALS_MAX; i++)
		if (is_about(&s->proposals[i], in->about))
			add_proposal(l, &s->proposals[i], s->mirror);
	snprintf(l->summary, sizeof l->summary, "%zu", l->row_count);
	for (size_t i = 0; i < l->row_count; i++)
		has_news = has_news || l->rows[i].age_ms > looked;
	if (in->about->check)
		explain_drift(l);
	if (has_news)
		add_separator(l, looked, "you last looked");
	if (cut)
		add_separator(l, cut, "for older changes of state, run `opsdeck history`");
	sort_by_time(l);
}

const struct rows_source rows_timeline = {
	.name = "timeline",
	.aliases = "history events changes log commits",
	.title = "Timeline",
	.empty = "nothing has happened yet",
	.help = "changes of state, proposals and commits, the newest first",
	.rows = timeline_rows,
};

/* ---- the recent past of one host ---- */

static void recent_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct applied_change *v;
	size_t n;

	(void)source;
	if (!in->reader ||
		reader_applied(in->reader, in->now_ms - APPLIED_DAYS * 24 * HOUR_MS, &v, &n, NULL))
		return;
	add_transitions(l, in);
	add_logged(l, in);
	for (size_t i = 0; i < n; i++) {
		const struct snap_proposal *p = strs_has(&v[i].hosts, in->about->host)
							? snapshot_proposal(in->snap, v[i].id)
							: NULL;

		if (p)
			add_proposal_event(l, p, "applied", v[i].at_ms, p->id)->text =
				xasprintf("%s %s: %s", p->id, proposal_status(p), p->title);
	}
	applied_changes_free(v, n);
	sort_by_time(l);
}

const struct rows_source rows_recent = {.rows = recent_rows};

bool rows_is_just_before(const struct row *r, const struct finding *f)
{
	return r->age_ms <= f->since_ms && r->age_ms >= f->since_ms - f->every_ms - HOUR_MS &&
	       !(r->sign && str_eq(r->subject.check, f->check));
}
