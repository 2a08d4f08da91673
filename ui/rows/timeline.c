/* The timeline: changes of state, proposals, commits and what hosts have logged, newest first. */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "model/guests.h"
#include "store/past.h"
#include "ui/rows/past.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

#define TOGETHER_MS 60000 /* equal state changes this close in time share a timeline row */
#define NAMED_MAX 3	  /* a timeline row names at most this many hosts */
#define HOUR_MS INT64_C(3600000)
#define APPLIED_DAYS 90 /* for how long a change counts as recent */
#define RECENT_MAX 1000 /* how many changes of state, and events, count as recent */

static struct row *add_row(struct list *l, char *key, const struct past_entry *x, const char *hosts)
{
	struct row *r = list_add(l, key);
	struct buf text = {0};

	free(key);
	past_text(&text, x, hosts, l->input.now_ms);
	r->text = buf_take(&text);
	r->age_ms = x->at_ms;
	r->name = xstrdup(past_name(x));
	return r;
}

/* ---- changes of state ---- */

static bool is_alike(const struct past_hit *a, const struct past_hit *b)
{
	const struct transition *x = &a->entry.transition, *y = &b->entry.transition;

	return b->entry.type == PAST_TRANSITION && x->to == y->to && !a->end_ms == !b->end_ms &&
	       llabs(a->end_ms - b->end_ms) < TOGETHER_MS && str_eq(x->check, y->check) &&
	       str_eq(x->summary, y->summary) && str_eq(x->cause, y->cause);
}

/* How long a state lasted: "still", "for 2h", or NULL if unknown. Caller frees. */
static char *duration_text(const struct past_hit *x, const struct rows_input *in)
{
	const struct transition *t = &x->entry.transition;
	struct buf out = {0};

	if (t->to == FINDING_OK)
		return NULL;
	if (!x->end_ms)
		return xstrdup(past_is_watched(t, in) ? "still" : NULL);
	buf_adds(&out, "for ");
	table_format(&out, UNIT_SECONDS,
		&(struct value){.number = fmax(1, (double)(x->end_ms - t->at_ms) / 1000)}, 0);
	return buf_take(&out);
}

/* Add one row for the change x[0], and for the same change on other hosts, which becomes taken. */
static void add_transition(struct list *l, const struct past_hit *x, bool *taken, size_t n)
{
	const struct transition *t = &x->entry.transition;
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *summary = localize_times(t->summary, l->input.now_ms), *names = NULL;
	struct row *r;

	strs_add(&hosts, t->host);
	for (size_t i = 1; i < n && llabs(t->at_ms - x[i].entry.at_ms) < TOGETHER_MS; i++)
		if (!taken[i] && is_alike(x, &x[i]) &&
			!strs_has(&hosts, x[i].entry.transition.host)) {
			strs_add(&hosts, x[i].entry.transition.host);
			taken[i] = true;
		}
	strs_sort(&hosts);
	names = strs_join(&hosts, ", ");
	r = add_row(l, xasprintf("%lld", (long long)t->id), &x->entry,
		hosts.n > 1 && hosts.n <= NAMED_MAX ? names : NULL);
	r->sign = true;
	r->state = t->to;
	r->dim = t->to == FINDING_OK;
	r->right = duration_text(x, &l->input);
	r->status = xasprintf("%s → %s on %.200s: %s", finding_state_name(t->from),
		finding_state_name(t->to), names, summary);
	r->hosts = strs_join(&hosts, "\n");
	if (hosts.n == 1) {
		subject_copy(&r->subject, &(struct subject){.host = t->host, .check = t->check});
		return;
	}
	free(r->name);
	r->name = xasprintf("%zu hosts", hosts.n);
	subject_copy(&r->subject, &(struct subject){.type = SUBJECT_CHECK, .name = t->check});
}

/* ---- the other rows ---- */

/* The host can forge what it has logged, so the row says who reports it. */
static void add_event(struct list *l, const struct past_entry *x)
{
	const struct host_event *v = &x->event;
	struct row *r = add_row(l, xasprintf("event %lld", (long long)v->id), x, NULL);

	r->status = xasprintf("%s reports: %s", v->host, v->text);
	subject_copy(&r->subject, &(struct subject){.host = v->host, .check = v->check});
}

static bool may_have_run(const struct snap_proposal *p, int64_t from_ms, int64_t to_ms)
{
	return p->created_ms <= to_ms && p->state != PROPOSAL_PROPOSED &&
	       p->state != PROPOSAL_REJECTED && p->state != PROPOSAL_WITHDRAWN &&
	       p->state != PROPOSAL_EXPIRED &&
	       (p->moved_ms >= from_ms || !proposal_state_is_final(p->state));
}

/* True for a change of images or packages, if no proposal can have run on that host or its node in
 * the day before. The log of packages may be older than the store, which then knows nothing. */
static bool is_foreign_change(const struct snapshot *s, const struct host_event *v)
{
	const struct snap_host *h = snapshot_host(s, v->host);
	const char *node = h && h->guest ? h->guest->node->name : v->host;
	bool is_known = str_eq(v->check, "containers");
	int64_t from_ms = v->at_ms - 24 * HOUR_MS;

	if ((!is_known && !str_eq(v->check, "package-log")) || rows_lack_site_proposals(s) ||
		snapshot_may_lack_proposals(s, from_ms))
		return false;
	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];

		is_known |= p->created_ms < from_ms;
		if (may_have_run(p, from_ms, v->at_ms) &&
			(strs_has(&p->hosts, v->host) || strs_has(&p->hosts, node)))
			return false;
	}
	return is_known;
}

static void explain_event(struct list *l, const struct host_event *v)
{
	struct row *r;

	if (*l->order.column || l->order.reverse || !is_foreign_change(l->input.snap, v))
		return;
	r = list_add(l, NULL);
	r->age_ms = v->at_ms;
	r->continues = true;
	r->text = xstrdup("↳ not by opsdeck: it had changed nothing there for a day");
}

static struct row *add_proposal(struct list *l, const struct past_entry *x)
{
	const struct snap_proposal *p = &x->proposal;
	bool is_move = x->type == PAST_MOVED;
	struct row *r =
		add_row(l, xasprintf("%s %s", p->id, is_move ? "moved" : "proposed"), x, NULL);

	r->subject.proposal = xstrdup(p->id);
	r->hosts = strs_join(&p->hosts, "\n");
	r->status = xasprintf("%s by %s: %s", p->id, p->proposer, p->title);
	r->right = p->state == PROPOSAL_PROPOSED ? xstrdup("waiting") : NULL;
	r->state = is_move ? rows_proposal_severity(p->state) : FINDING_OK;
	r->sign = r->state == FINDING_CRIT || r->state == FINDING_WARN;
	return r;
}

static void add_commit(struct list *l, const struct past_entry *x)
{
	const struct commit_row *c = &x->commit;
	struct row *r = add_row(l, xstrdup(c->id), x, NULL);
	const char *why = rows_reason_length(c->body) ? c->body : c->subject;

	r->right = xstrndup(c->id, 7);
	r->status = xasprintf("%.7s by %s: %.*s", c->id, c->author, (int)strcspn(why, "\n"), why);
	r->subject.type = SUBJECT_COMMIT;
	r->subject.name = xstrdup(c->id);
	r->subject.item = past_path_of(l->input.about);
}

static void add_hits(struct list *l, const struct past_hit *v, size_t n)
{
	CLEANUP_FREE bool *taken = xcalloc(n + 1, sizeof *taken);

	for (size_t i = 0; i < n; i++)
		if (v[i].entry.type == PAST_COMMIT) {
			add_commit(l, &v[i].entry);
		} else if (v[i].entry.type == PAST_EVENT) {
			add_event(l, &v[i].entry);
			explain_event(l, &v[i].entry.event);
		} else if (v[i].entry.type != PAST_TRANSITION) {
			add_proposal(l, &v[i].entry);
		} else if (!taken[i]) {
			add_transition(l, v + i, taken + i, n - i);
		}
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

/* Say what the list lacks, and how to get it. */
static void explain_gaps(struct list *l, const struct past_result *r)
{
	const struct subject *about = l->input.about;
	bool of_file = subject_table[about->type].document;
	char when[TIME_RFC3339];

	time_format(when, r->cut_ms ? r->cut_ms : r->extent.expired_ms);
	if (r->failed)
		list_note_cut(l, "incomplete: the store cannot be read; run `opsdeck doctor`");
	else if (r->cut_ms)
		list_note_cut(l, "for older rows, add to the filter: before %s", when);
	else if (rows_lack_site_proposals(l->input.snap))
		list_note_cut(l, ROWS_SITE_PROPOSALS);
	else if (r->extent.lacks_paths &&
		 (l->filter.text || of_file || about->host || about->check))
		list_note_cut(l, "the files of old commits are still being listed: try again");
	else if (r->extent.expired_ms && r->period.from_ms < r->extent.expired_ms && !of_file)
		list_note_cut(l, "changes of state before %.10s have expired; commits stay", when);
}

static void summarize(struct list *l, const struct past_result *r)
{
	CLEANUP(buf_finish) struct buf days = {0};
	size_t count = 0;

	for (size_t i = 0; i < l->row_count; i++)
		count += !l->rows[i].continues;
	period_describe(&days, r->period, l->input.now_ms);
	snprintf(l->summary, sizeof l->summary, "%s%s%zu%s%s", buf_str(&days), days.len ? ": " : "",
		count, r->cut_ms ? "+" : "",
		!r->is_whole	 ? " so far"
		: l->filter.text ? " found"
				 : "");
	if (!r->is_whole)
		l->empty = "searching ...";
	else if (l->filter.text)
		l->empty = "nothing in the past matches the filter";
}

static void timeline_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	int64_t looked = in->visit->listed.at_ms;
	const struct past_result *r;

	(void)source;
	l->clock = l->searches = true;
	if (!in->reader)
		return;
	r = past_search(l);
	add_hits(l, r->v, r->n);
	summarize(l, r);
	if (r->is_whole)
		explain_gaps(l, r);
	if (in->about->check)
		explain_drift(l);
	for (size_t i = 0; i < r->n && looked >= r->cut_ms; i++)
		if (r->v[i].entry.at_ms > looked) {
			add_separator(l, looked, "you last looked");
			break;
		}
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

static void add_recent_transitions(struct list *l, const struct rows_input *in)
{
	struct transition *t;
	size_t n;

	if (reader_transitions(
		    in->reader, in->about->host, in->about->check, RECENT_MAX, &t, &n, NULL))
		return;
	for (size_t i = 0; i < n; i++) {
		struct past_hit x = {.entry = {PAST_TRANSITION, t[i].at_ms, .transition = t[i]}};
		size_t later = i, earlier = i + 1;

		while (later && !str_eq(t[later - 1].check, t[i].check))
			later--;
		while (earlier < n && !str_eq(t[earlier].check, t[i].check))
			earlier++;
		x.end_ms = later ? t[later - 1].at_ms : 0;
		/* Old versions have stored the first result of a check, also if it was ok. */
		if (earlier < n || t[i].from != FINDING_UNKNOWN || t[i].to != FINDING_OK)
			add_hits(l, &x, 1);
	}
	transitions_free(t, n);
}

static void add_recent_events(struct list *l, const struct rows_input *in)
{
	struct host_event *v;
	size_t n;

	if (reader_events(in->reader, in->about->host, RECENT_MAX, &v, &n, NULL))
		return;
	for (size_t i = 0; i < n; i++)
		add_event(l, &(struct past_entry){PAST_EVENT, v[i].at_ms, .event = v[i]});
	host_events_free(v, n);
}

static void add_applied(struct list *l, const struct snap_proposal *p, int64_t at_ms)
{
	struct row *r = add_proposal(l, &(struct past_entry){PAST_MOVED, at_ms, .proposal = *p});

	free(r->text);
	r->text = xasprintf("%s %s: %s", p->id, proposal_status(p), p->title);
	r->state = FINDING_OK;
	r->sign = false;
}

static void recent_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct applied_change *v;
	size_t n;

	(void)source;
	if (!in->reader ||
		reader_applied(in->reader, in->now_ms - APPLIED_DAYS * 24 * HOUR_MS, &v, &n, NULL))
		return;
	add_recent_transitions(l, in);
	add_recent_events(l, in);
	for (size_t i = 0; i < n; i++)
		if (strs_has(&v[i].hosts, in->about->host) && snapshot_proposal(in->snap, v[i].id))
			add_applied(l, snapshot_proposal(in->snap, v[i].id), v[i].at_ms);
	applied_changes_free(v, n);
	sort_by_time(l);
}

const struct rows_source rows_recent = {.rows = recent_rows};

bool rows_is_just_before(const struct row *r, const struct finding *f)
{
	return r->age_ms <= f->since_ms && r->age_ms >= f->since_ms - f->every_ms - HOUR_MS &&
	       !(r->sign && str_eq(r->subject.check, f->check));
}
