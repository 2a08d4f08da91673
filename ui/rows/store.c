/* Lists that show one type of record each: proposals, checks, documents, requests. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "model/pending_decisions.h"
#include "store/past.h"
#include "ui/rows/rows.h"

#define ROWS_MAX 500 /* maximum number of audit rows that the cockpit shows */

/* ---- proposals ---- */

enum finding_state rows_proposal_severity(enum proposal_state s)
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
	case PROPOSAL_ANSWERED:
	case PROPOSAL_WITHDRAWN:
	case PROPOSAL_EXPIRED:
	case PROPOSAL_STATE_COUNT:
		break;
	}
	return FINDING_OK;
}

char *rows_proposal_brief(const struct snap_proposal *p)
{
	const char *status = proposal_status(p);

	return xasprintf("%s %.*s%s%s", p->id, (int)strcspn(status, " "), status,
		p->note ? ": " : "", p->note ? p->note : "");
}

/* True if the proposal is stuck until an operator acts. */
static bool is_stuck(enum proposal_state s)
{
	return proposal_state_waits(s) && rows_proposal_severity(s) == FINDING_CRIT;
}

static void add_proposal(struct list *l, const struct snap_proposal *p)
{
	struct row *r = list_add(l, p->id);
	const char *status = proposal_status(p);
	const char *wait = p->state == PROPOSAL_APPROVED ? p->note : NULL;
	const char *window = wait && str_starts(wait, PENDING_SCHEDULED)
				     ? wait + strlen(PENDING_SCHEDULED)
				     : NULL;
	CLEANUP_FREE char *hosts = p->hosts.n == 1 ? xstrdup(p->hosts.v[0])
				   : p->hosts.n	   ? xasprintf("%zu hosts", p->hosts.n)
						   : xstrdup("ops repo");

	r->state = rows_proposal_severity(p->state);
	r->sign = r->state == FINDING_CRIT || r->state == FINDING_WARN;
	r->dim = r->state == FINDING_OK;
	r->name = xstrdup(p->id);
	r->text = wait && !window ? xasprintf("%s: %s · %s", hosts, p->title, wait)
				  : xasprintf("%s: %s", hosts, p->title);
	/* A long title is cut, so the start of the window stands beside it. A filter must
	 * still find the state. */
	if (window)
		r->right = xasprintf("%s%.*s", l->filter.text ? "queued " : "",
			(int)strcspn(window, "-"), window);
	else if (p->state != PROPOSAL_PROPOSED)
		r->right = xstrndup(status, strcspn(status, " "));
	r->age_ms = p->moved_ms ? p->moved_ms : p->created_ms;
	r->subject.proposal = xstrdup(p->id);
	r->hosts = l->filter.text ? strs_join(&p->hosts, "\n") : NULL;
	if (p->state == PROPOSAL_PROPOSED && str_empty(p->note))
		r->status = xasprintf("%s by %s: %s", p->id, p->proposer, p->title);
	else
		r->status = xasprintf(
			"%s %s: %s", p->id, status, str_empty(p->note) ? p->title : p->note);
}

static void add_pending(struct list *l, const struct snapshot *s)
{
	CLEANUP(strmap_finish) struct strmap pending = {0};

	pending_list(&pending, s);
	for (size_t i = 0; i < pending.keys.n; i++) {
		struct row *r = list_add(l, pending.keys.v[i]);

		r->state = FINDING_WARN;
		r->sign = true;
		r->name = xstrdup(pending.keys.v[i]);
		r->text = xstrdup(pending.values.v[i]);
		r->status = xasprintf("%s: %s", r->name, r->text);
		r->subject.proposal = xstrdup(r->name);
	}
}

static void add_updates(struct list *l, const struct snapshot *s)
{
	char *title = pending_updates_title(s);
	struct row *r;

	if (!title)
		return;
	r = list_add(l, PENDING_UPDATES);
	r->state = FINDING_DRIFT;
	r->name = xstrdup("all");
	r->text = title;
	r->status = xasprintf("%s: review them together, or open the row", title);
	r->subject.type = SUBJECT_UPDATES;
	r->subject.list = &rows_proposals;
	r->subject.name = xstrdup(PROPOSER_UPDATES);
}

/* The sort order of the list of proposals. Within each rank, the newest comes first. */
enum rank {
	RANK_STUCK,
	RANK_OWN,
	RANK_URGENT,
	RANK_AGENT,
	RANK_UPDATE,
	RANK_ENDED,
	RANK_DROPPED,
	RANK_COUNT
};

#define FOLD_FROM 3 /* minimum number of an agent's proposals to collapse into one row */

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
	bool is_update = proposer_is_updates(p->proposer);

	if (is_stuck(p->state))
		return RANK_STUCK;
	if ((p->agent || is_update) &&
		(p->state == PROPOSAL_WITHDRAWN || p->state == PROPOSAL_EXPIRED))
		return RANK_DROPPED;
	if (proposal_state_is_final(p->state))
		return RANK_ENDED;
	if (is_update)
		return RANK_UPDATE;
	if (!p->agent || !proposal_state_waits(p->state)) /* proposed by a person, or approved */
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
	r->subject.type = SUBJECT_LIST;
	r->subject.list = &rows_proposals;
	r->subject.name = xstrdup(newest->agent);
	r->status =
		xasprintf("%zu proposals by agents under the login %s: open the row to list them",
			count, newest->agent);
}

/* True if proposal `p` can share a row with `first`: same agent, and `p` is not selected. */
static bool folds_with(
	const struct list *l, const struct snap_proposal *p, const struct snap_proposal *first)
{
	return p->agent && str_eq(p->agent, first->agent) && !str_eq(p->id, l->selected);
}

/* If an agent has many proposals of equal priority, add one row for them all and return true. */
static bool fold(struct list *l, const struct snapshot *s, enum rank *ranks, size_t first)
{
	const struct snap_proposal *p = &s->proposals[first];
	enum rank rank = ranks[first];
	size_t count = 0;

	if (pending_is_update(p)) /* add_updates has made their row */
		return true;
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

/* List the proposals. They are not grouped if the list is filtered or shows only one agent. */
static void proposal_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct snapshot *s = in->snap;
	const char *agent = in->about ? in->about->name : NULL;
	CLEANUP_FREE enum rank *ranks = xcalloc(s->proposal_count + 1, sizeof *ranks);

	(void)source;
	for (size_t i = 0; i < s->proposal_count; i++)
		ranks[i] = agent && !str_eq(agent, s->proposals[i].agent) &&
					   !(in->about->type == SUBJECT_UPDATES &&
						   str_eq(agent, s->proposals[i].proposer))
				   ? RANK_COUNT
				   : rank_of(s, &s->proposals[i]);
	for (enum rank rank = 0; rank < RANK_COUNT; rank++) {
		if (rank == RANK_OWN && !agent) {
			add_pending(l, s);
			rows_add_stopped_rules(l, in);
		}
		if (rank == RANK_UPDATE && !agent && !l->filter.text)
			add_updates(l, s);
		for (size_t i = 0; i < s->proposal_count; i++)
			if (ranks[i] == rank && (agent || l->filter.text || !fold(l, s, ranks, i)))
				add_proposal(l, &s->proposals[i]);
	}
	if (rows_lack_site_proposals(s))
		list_note_cut(l, ROWS_SITE_PROPOSALS);
	else if (s->proposals_omitted)
		list_note_cut(l, "%zu older proposals: search the timeline", s->proposals_omitted);
}

bool rows_lack_site_proposals(const struct snapshot *s)
{
	return s->mirror && s->proposal_count + s->proposals_omitted >= PAST_SITE_PROPOSALS;
}

static void proposal_summary(
	const struct rows_source *source, const struct rows_input *in, char *out, size_t size)
{
	CLEANUP(strmap_finish) struct strmap pending = {0};
	size_t waiting, queued = 0;

	(void)source;
	pending_list(&pending, in->snap);
	waiting = pending.keys.n + pending_count_proposals(in->snap);
	for (size_t i = 0; i < in->snap->proposal_count; i++)
		queued += in->snap->proposals[i].state == PROPOSAL_APPROVED;
	if (queued)
		snprintf(out, size, "%zu waiting, %zu queued", waiting, queued);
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
	.help = "everything that waits for a decision, and past proposals",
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
		r->subject.type = SUBJECT_CHECK;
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

void rows_documents(struct strs *out, enum subject_type type, const struct rows_input *in)
{
	const struct subject *s = in->about;
	CLEANUP_FREE char *own = s->host && s->check ? xasprintf("%s/%s", s->host, s->check) : NULL;
	CLEANUP(strs_finish) struct strs all = {0};
	struct err e;

	if (in->reader && reader_docs(in->reader, subject_table[type].document, &all, &e) == 0)
		for (size_t i = 0; i < all.n; i++)
			if (!own ||
				(str_starts(all.v[i], own) && strchr("/.", all.v[i][strlen(own)])))
				strs_add(out, all.v[i]);
}

/* The title line of a runbook or note, or NULL. Caller frees. */
static char *first_words(struct reader *r, enum subject_type type, const char *name)
{
	CLEANUP_FREE char *text = NULL;
	const char *at;

	if (type == SUBJECT_REFERENCE ||
		reader_doc(r, subject_table[type].document, name, &text, NULL) || !text)
		return NULL;
	at = str_starts(text, "---\n") && strstr(text, "\n---\n") ? strstr(text, "\n---\n") + 5
								  : text;
	at += strspn(at, "# \n");
	return xstrndup(at, strcspn(at, "\n"));
}

static void document_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP(strs_finish) struct strs names = {0};

	rows_documents(&names, source->document, in);
	for (size_t i = 0; i < names.n; i++) {
		struct row *r;

		if (names.v[i][0] == '.') /* skip files such as .gitkeep */
			continue;
		r = list_add(l, names.v[i]);
		r->name = xstrdup(names.v[i]);
		r->text = first_words(in->reader, source->document, names.v[i]);
		r->subject.type = source->document;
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
	.at_site = true,
	.document = SUBJECT_RUNBOOK,
};

const struct rows_source rows_notes = {
	.name = "notes",
	.aliases = "note",
	.title = "Notes",
	.empty = "the ops repo has no notes in memory/",
	.help = "notes that operator and agent keep for each other",
	.rows = document_rows,
	.at_site = true,
	.document = SUBJECT_NOTE,
};

const struct rows_source rows_references = {
	.name = "references",
	.aliases = "refs",
	.title = "References",
	.empty = "no references yet: `:adopt` makes them from the live state",
	.help = "the files and settings that hosts are compared with",
	.rows = document_rows,
	.at_site = true,
	.document = SUBJECT_REFERENCE,
};

/* ---- the audit log ---- */

/* True if the next audit row only records this request's effect, as "approved" after "approve". */
static bool is_repeated(const struct audit_row *request, const struct audit_row *next)
{
	return request->allowed && next->allowed && request->request && next->request &&
	       str_eq(request->who, next->who) && str_starts(next->request, request->request) &&
	       !str_eq(next->request, request->request);
}

static void audit_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct audit_row *rows = NULL;
	size_t n = 0;
	struct err e;

	(void)source;
	l->clock = true;
	if (!in->reader || reader_audit_last(in->reader, ROWS_MAX + 1, &rows, &n, &e) < 0)
		return;
	if (n > ROWS_MAX)
		list_note_cut(l, "for older rows: opsdeck server audit --limit %lld",
			(long long)rows[n - 1].seq);
	for (size_t i = n; i-- > (n > ROWS_MAX);) {
		CLEANUP_FREE char *key = xasprintf("%lld", (long long)rows[i].seq);
		struct row *r;

		if (i + 1 < n && is_repeated(&rows[i], &rows[i + 1]))
			continue;
		r = list_add(l, key);
		r->name = xasprintf("%s (%s)", rows[i].who ? rows[i].who : "?",
			rows[i].role ? rows[i].role : "?");
		r->sign = !rows[i].allowed;
		r->state = rows[i].allowed ? FINDING_OK : FINDING_CRIT;
		r->text = xasprintf("%s %s", rows[i].request ? rows[i].request : "",
			rows[i].subject ? rows[i].subject : "");
		r->right = xstrdup(rows[i].allowed ? "" : "refused");
		r->age_ms = rows[i].at_ms;
		r->status = xasprintf("row %s of the audit log%s%s", key,
			str_empty(rows[i].detail) ? "" : ": ",
			rows[i].detail ? rows[i].detail : "");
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
	.at_site = true,
};
