/* Lists that show one kind of record each: proposals, checks, documents, commits, requests,
 * history. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "store/read.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

#define ROWS_MAX 500 /* newest records shown; the command line shows all */

/* ---- proposals ---- */

/* How urgent a proposal looks: what went wrong is red. */
static enum finding_state severity(enum proposal_state s)
{
	switch (s) {
	case PROPOSAL_HELD:
	case PROPOSAL_INTERRUPTED:
	case PROPOSAL_UNCOMMITTED:
	case PROPOSAL_FAILED:
		return FINDING_CRIT;
	case PROPOSAL_OUTDATED:
	case PROPOSAL_ROLLED_BACK:
	case PROPOSAL_PARTIAL:
		return FINDING_WARN;
	case PROPOSAL_PROPOSED:
	case PROPOSAL_APPROVED:
	case PROPOSAL_APPLYING:
	case PROPOSAL_APPLIED:
	case PROPOSAL_WAVE_DONE:
	case PROPOSAL_VERIFIED:
		return FINDING_DRIFT;
	case PROPOSAL_COMMITTED:
	case PROPOSAL_REJECTED:
	case PROPOSAL_RESOLVED:
	case PROPOSAL_WITHDRAWN:
	case PROPOSAL_EXPIRED:
	case PROPOSAL_STATE_COUNT:
		break;
	}
	return FINDING_OK;
}

/* True if the proposal is stuck until an operator acts. */
static bool is_stuck(enum proposal_state s)
{
	return proposal_state_waits(s) && severity(s) == FINDING_CRIT;
}

static void add_proposal(struct list *l, const struct snap_proposal *p)
{
	struct row *r = list_add(l, p->id);
	CLEANUP_FREE char *hosts = p->hosts.n == 1 ? xstrdup(p->hosts.v[0])
				   : p->hosts.n	   ? xasprintf("%zu hosts", p->hosts.n)
						   : xstrdup("ops repo");

	r->state = severity(p->state);
	r->sign = r->state == FINDING_CRIT || r->state == FINDING_WARN;
	r->dim = r->state == FINDING_OK;
	r->name = xstrdup(p->id);
	r->text = xasprintf("%s: %s", hosts, p->title);
	if (p->state != PROPOSAL_PROPOSED)
		r->right = xstrdup(proposal_state_name(p->state));
	r->age_ms = p->moved_ms ? p->moved_ms : p->created_ms;
	r->subject.proposal = xstrdup(p->id);
	r->hosts = l->filter.text ? strs_join(&p->hosts, "\n") : NULL;
	r->status = str_empty(p->note)
			    ? xasprintf("%s by %s: %s", p->id, p->proposer, p->title)
			    : xasprintf("%s %s: %s", p->id, proposal_state_name(p->state), p->note);
}

/* The order of the inbox. Within each rank, the newest comes first. */
enum rank { RANK_STUCK, RANK_OWN, RANK_URGENT, RANK_AGENT, RANK_ENDED, RANK_DROPPED, RANK_COUNT };

#define FOLD_FROM 3 /* proposals of one agent and rank */

/* Urgency comes from the findings, not from anything that the proposer says. */
static bool is_urgent(const struct snapshot *s, const struct snap_proposal *p)
{
	bool urgent = false;

	for (size_t i = 0; !urgent && i < p->findings.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};
		const struct finding *f;

		strs_split(&words, p->findings.v[i], ' ');
		f = words.n == 2 ? snapshot_finding(s, words.v[0], words.v[1]) : NULL;
		urgent = f && !finding_is_silenced(f) &&
			 (f->state == FINDING_CRIT || f->state == FINDING_UNREACHABLE);
	}
	return urgent;
}

static enum rank rank_of(const struct snapshot *s, const struct snap_proposal *p)
{
	if (is_stuck(p->state))
		return RANK_STUCK;
	if (p->agent && (p->state == PROPOSAL_WITHDRAWN || p->state == PROPOSAL_EXPIRED))
		return RANK_DROPPED;
	if (proposal_state_is_final(p->state))
		return RANK_ENDED;
	if (!p->agent || !proposal_state_waits(p->state)) /* or an operator has approved it */
		return RANK_OWN;
	return is_urgent(s, p) ? RANK_URGENT : RANK_AGENT;
}

static void add_fold(struct list *l, const struct snap_proposal *newest, bool waiting, size_t count)
{
	const char *what = waiting ? "waiting" : "withdrawn or expired";
	CLEANUP_FREE char *key = xasprintf("%s %s", newest->agent, what);
	struct row *r = list_add(l, key);

	r->state = waiting ? FINDING_DRIFT : FINDING_OK;
	r->dim = !waiting;
	r->name = xasprintf("+%zu", count);
	r->text = xasprintf("%s, by %s", what, newest->agent);
	r->age_ms = newest->moved_ms;
	r->subject.kind = SUBJECT_LIST;
	r->subject.list = &rows_proposals;
	r->subject.name = xstrdup(newest->agent);
	r->status =
		xasprintf("%zu proposals by agents under the login %s: open the row to list them",
			count, newest->agent);
}

/* The row with the cursor is never folded away. */
static bool folds_with(
	const struct list *l, const struct snap_proposal *p, const struct snap_proposal *first)
{
	return str_eq(p->agent, first->agent) && !str_eq(p->id, l->selected);
}

/* If the agent of proposal `first` has many of its rank, add one row and take them out of `ranks`.
 */
static bool fold(struct list *l, const struct snapshot *s, enum rank *ranks, size_t first)
{
	const struct snap_proposal *p = &s->proposals[first];
	enum rank rank = ranks[first];
	size_t count = 0;

	if ((rank != RANK_AGENT && rank != RANK_DROPPED) || !folds_with(l, p, p))
		return false;
	for (size_t i = first; i < s->proposal_count; i++)
		count += ranks[i] == rank && folds_with(l, &s->proposals[i], p);
	if (count < FOLD_FROM)
		return false;
	for (size_t i = first; i < s->proposal_count; i++)
		if (ranks[i] == rank && folds_with(l, &s->proposals[i], p))
			ranks[i] = RANK_COUNT;
	add_fold(l, p, rank == RANK_AGENT, count);
	return true;
}

/* Nothing is folded under a filter, or in the list of one agent. */
static void proposal_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const char *agent = in->about ? in->about->name : NULL;
	CLEANUP_FREE enum rank *ranks = xcalloc(s->proposal_count + 1, sizeof *ranks);

	(void)source;
	for (size_t i = 0; i < s->proposal_count; i++)
		ranks[i] = agent && !str_eq(agent, s->proposals[i].agent)
				   ? RANK_COUNT
				   : rank_of(s, &s->proposals[i]);
	for (enum rank rank = 0; rank < RANK_COUNT; rank++) {
		if (rank == RANK_OWN && !agent)
			rows_add_auto(l, s);
		for (size_t i = 0; i < s->proposal_count; i++)
			if (ranks[i] == rank && (agent || l->filter.text || !fold(l, s, ranks, i)))
				add_proposal(l, &s->proposals[i]);
	}
}

static void proposal_summary(
	const struct rows_source *source, const struct rows_input *in, char *out, size_t size)
{
	size_t waiting = 0, stuck = 0;

	(void)source;
	for (size_t i = 0; i < in->snap->proposal_count; i++) {
		enum proposal_state s = in->snap->proposals[i].state;

		stuck += is_stuck(s);
		waiting += proposal_state_waits(s) && !is_stuck(s);
	}
	if (stuck && waiting)
		snprintf(out, size, "%zu stuck, %zu waiting", stuck, waiting);
	else if (stuck)
		snprintf(out, size, "%zu stuck", stuck);
	else if (waiting)
		snprintf(out, size, "%zu waiting", waiting);
	else
		snprintf(out, size, "none waiting");
}

const struct rows_source rows_proposals = {
	.name = "proposals",
	.aliases = "proposal p",
	.title = "Proposals",
	.empty = "no proposed changes",
	.help = "proposed changes, those that wait for you first",
	.rows = proposal_rows,
	.summary = proposal_summary,
};

/* ---- checks ---- */

static void check_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;

	(void)source;
	for (size_t i = 0; i < s->check_count; i++) {
		struct row *r = list_add(l, s->checks[i].name);
		size_t hosts = 0, bad = 0;

		for (size_t k = 0; k < s->finding_count; k++) {
			if (!str_eq(s->findings[k].check, s->checks[i].name))
				continue;
			hosts++;
			bad += s->findings[k].state != FINDING_OK;
			if (finding_state_rank(s->findings[k].state) > finding_state_rank(r->state))
				r->state = s->findings[k].state;
		}
		r->sign = hosts > 0;
		r->name = xstrdup(s->checks[i].name);
		r->text = xstrdup(s->checks[i].title);
		r->right = bad ? xasprintf("%zu of %zu hosts not ok", bad, hosts)
			       : xasprintf("%zu host%s", hosts, hosts == 1 ? "" : "s");
		r->subject.kind = SUBJECT_CHECK;
		r->subject.name = xstrdup(s->checks[i].name);
		r->status = xasprintf("check %s: %s", s->checks[i].name, s->checks[i].title);
	}
}

const struct rows_source rows_checks = {
	.name = "checks",
	.aliases = "check catalogue",
	.title = "Checks",
	.empty = "no checks apply",
	.help = "all checks, and how many hosts fail them",
	.rows = check_rows,
};

/* ---- documents ---- */

void rows_documents(struct strs *out, enum subject_kind kind, const struct rows_input *in)
{
	const struct subject *s = in->about;
	CLEANUP_FREE char *own = s->host && s->check ? xasprintf("%s/%s", s->host, s->check) : NULL;
	CLEANUP(strs_finish) struct strs all = {0};
	struct err e;

	if (in->reader && reader_docs(in->reader, subject_table[kind].document, &all, &e) == 0)
		for (size_t i = 0; i < all.n; i++)
			if (!own ||
				(str_starts(all.v[i], own) && strchr("/.", all.v[i][strlen(own)])))
				strs_add(out, all.v[i]);
}

static void document_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP(strs_finish) struct strs names = {0};

	rows_documents(&names, source->document, in);
	for (size_t i = 0; i < names.n; i++) {
		struct row *r;

		if (names.v[i][0] == '.') /* .gitkeep */
			continue;
		r = list_add(l, names.v[i]);
		r->name = xstrdup(names.v[i]);
		r->subject.kind = source->document;
		r->subject.name = xstrdup(names.v[i]);
		r->status =
			xasprintf("%s %s", subject_table[source->document].document, names.v[i]);
	}
}

const struct rows_source rows_runbooks = {
	.name = "runbooks",
	.aliases = "runbook r",
	.title = "Runbooks",
	.empty = "the ops repo has no runbooks",
	.help = "what to do when a check fails",
	.rows = document_rows,
	.document = SUBJECT_RUNBOOK,
};

const struct rows_source rows_notes = {
	.name = "notes",
	.aliases = "note",
	.title = "Notes",
	.empty = "the ops repo has no notes in memory/",
	.help = "notes that operator and agent keep for each other",
	.rows = document_rows,
	.document = SUBJECT_NOTE,
};

const struct rows_source rows_references = {
	.name = "references",
	.aliases = "refs",
	.title = "References",
	.empty = "no references yet: `:adopt` makes them from the live state",
	.help = "the files and settings that hosts are compared with",
	.rows = document_rows,
	.document = SUBJECT_REFERENCE,
};

/* ---- logs ---- */

static void log_rows(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct commit_row *rows = NULL;
	size_t n = 0;
	struct err e;

	(void)source;
	if (!in->reader || reader_log(in->reader, ROWS_MAX, &rows, &n, &e) < 0)
		return;
	for (size_t i = 0; i < n; i++) {
		struct row *r = list_add(l, rows[i].id);

		r->name = xstrndup(rows[i].id, 7);
		r->text = xstrdup(rows[i].subject);
		r->right = xstrdup(rows[i].author);
		r->age_ms = rows[i].at_ms;
		r->subject.kind = SUBJECT_COMMIT;
		r->subject.name = xstrdup(rows[i].id);
		r->status = xasprintf("%.7s by %s", rows[i].id, rows[i].author);
	}
	commit_rows_free(rows, n);
}

const struct rows_source rows_log = {
	.name = "log",
	.aliases = "commits git",
	.title = "Log",
	.empty = "no commits",
	.help = "commits of the ops repo",
	.rows = log_rows,
};

static void audit_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct audit_row *rows = NULL;
	size_t n = 0;
	struct err e;

	(void)source;
	if (!in->reader || reader_audit_last(in->reader, ROWS_MAX, &rows, &n, &e) < 0)
		return;
	for (size_t i = n; i-- > 0;) {
		char *key = xasprintf("%lld", (long long)rows[i].seq), when[TIME_RFC3339];
		struct row *r = list_add(l, key);

		r->name = key;
		r->sign = !rows[i].allowed;
		r->state = rows[i].allowed ? FINDING_OK : FINDING_CRIT;
		r->text = xasprintf("%s (%s) %s %s", rows[i].who ? rows[i].who : "?",
			rows[i].role ? rows[i].role : "?", rows[i].request ? rows[i].request : "",
			rows[i].subject ? rows[i].subject : "");
		r->right = xstrdup(rows[i].allowed ? "" : "refused");
		r->age_ms = rows[i].at_ms;
		time_format(when, rows[i].at_ms);
		r->status = xasprintf("%s  %s", when, rows[i].detail ? rows[i].detail : "");
		if (rows[i].subject && snapshot_proposal(in->snap, rows[i].subject))
			r->subject.proposal = xstrdup(rows[i].subject);
	}
	audit_rows_free(rows, n);
}

const struct rows_source rows_audit = {
	.name = "audit",
	.aliases = "au",
	.title = "Audit",
	.empty = "no requests yet",
	.help = "all requests to the server: who asked, and whether it was allowed",
	.rows = audit_rows,
};

static void add_transitions(struct list *l, const struct transition *rows, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const char *summary = rows[i].summary ? rows[i].summary : "";
		char *key = xasprintf(
			"%lld/%s/%s", (long long)rows[i].at_ms, rows[i].host, rows[i].check);
		struct row *r = list_add(l, key);

		free(key);
		r->sign = true;
		r->state = rows[i].to;
		r->name = xasprintf("%s  %s", rows[i].host, rows[i].check ? rows[i].check : "");
		r->text = xasprintf("%s → %s  %s", finding_state_name(rows[i].from),
			finding_state_name(rows[i].to), summary);
		r->right = xstrdup(rows[i].cause);
		r->age_ms = rows[i].at_ms;
		r->subject.host = xstrdup(rows[i].host);
		r->subject.check = xstrdup(rows[i].check);
		r->status = xstrdup(summary);
	}
}

static void history_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct transition *rows = NULL;
	size_t n = 0;
	struct err e;

	(void)source;
	if (!in->reader || reader_transitions(in->reader, in->about->host, in->about->check,
				   ROWS_MAX, &rows, &n, &e) < 0)
		return;
	add_transitions(l, rows, n);
	transitions_free(rows, n);
}

const struct rows_source rows_history = {
	.name = "history",
	.aliases = "events ev transitions",
	.title = "History",
	.empty = "no finding has changed its state yet",
	.help = "changes of state, newest first",
	.rows = history_rows,
};

static void changes_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct changes changes = changes_read(in->reader, in->snap, in->visit->listed);

	(void)source;
	add_transitions(l, changes.v, changes.n);
	list_sort_worst(l);
	if (changes.cut)
		list_add(l, NULL)->text = xstrdup("older changes are left out");
	changes_finish(&changes);
}

static void changes_summary(
	const struct rows_source *source, const struct rows_input *in, char *out, size_t size)
{
	char since[16];

	(void)source;
	draw_time_text(since, sizeof since, in->visit->listed.at_ms, in->now_ms);
	snprintf(out, size, "since %s", since);
}

const struct rows_source rows_changes = {
	.name = "changes",
	.aliases = "new",
	.title = "Changes",
	.empty = "nothing has changed since you last looked",
	.help = "what has changed since you last looked, worst first",
	.rows = changes_rows,
	.summary = changes_summary,
};
