/* What became of an approved proposal: each step as it runs, the verification and the commit. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/proposal/review.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/dispatch.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/widget/doctext.h"

struct progress_page {
	struct subject about;
	struct step_run *runs;
	size_t run_count;
	char *error;  /* the server's error message for the last request, or NULL */
	bool waiting; /* true if the server has not answered the approval yet */
	bool started; /* true if a step has started since the approval was sent */
	bool refused; /* true if our approval was refused, so any commit is somebody else's */
	struct proposal_row row; /* the stored proposal, with its decision and outcome */
	struct review review;	 /* its review, once it is committed */
	struct doc *held;	 /* step results with output that only operators may see */
	struct text text;
};

static void refresh(struct app *a, void *state)
{
	struct progress_page *p = state;
	struct err e;

	step_runs_free(p->runs, p->run_count);
	p->runs = NULL;
	p->run_count = 0;
	proposal_row_finish(&p->row);
	if (!a->reader)
		return;
	if (reader_step_runs(a->reader, p->about.proposal, &p->runs, &p->run_count, &e) < 0)
		p->run_count = 0;
	if (reader_proposal(a->reader, p->about.proposal, &p->row, &e) < 0)
		proposal_row_finish(&p->row);
	if (p->row.p.state == PROPOSAL_COMMITTED && !p->review.line_count) {
		CLEANUP(doc_freep) struct doc *lines = json_parse(p->row.review);

		if (lines && review_from_doc(&p->review, lines, &e))
			review_finish(&p->review);
	}
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct progress_page *p = state;

	if (p->waiting && error && !p->started)
		p->refused = error->code == ERR_BUSY || error->code == ERR_CONFLICT;
	p->waiting = false;
	if (error) {
		p->error = xstrdup(error->msg);
		return;
	}
	refresh(a, p);
	/* An agent's approved command has run; now review its output before the agent gets it. */
	if (p->row.p.question && str_eq(doc_get_str(result, "state", ""), "proposed") &&
		app_top(a)->state == p) {
		CLEANUP(subject_finish) struct subject about = {0};

		subject_copy(&about, &p->about);
		app_back(a);
		app_open(a, &page_review, &about);
	}
}

static void on_output(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct progress_page *p = state;
	const struct doc *steps = error ? NULL : doc_get(result, "steps");

	(void)a;
	for (size_t i = 0; i < doc_len(steps); i++)
		doc_push(p->held, doc_copy(doc_at(steps, i)));
}

static bool is_held(const struct step_run *r)
{
	return r->output && str_ends(r->output, STEP_HELD);
}

static void request_output(struct app *a, const struct progress_page *p)
{
	struct doc *args;
	size_t i = 0;

	while (i < p->run_count && !is_held(&p->runs[i]))
		i++;
	if (i == p->run_count || app_forbidden(a, DO_REVIEW))
		return;
	doc_set_str(args = doc_new_map(), "id", p->about.proposal);
	app_request(a, REQUEST_OUTPUT, args, NULL, on_output);
}

static const char *output_of(const struct progress_page *p, const struct step_run *r)
{
	for (size_t i = doc_len(p->held); i-- > 0;) {
		const struct doc *step = doc_at(p->held, i);

		if (doc_get_int(step, "index", -1) == r->index &&
			str_eq(doc_get_str(step, "phase", NULL), r->phase) &&
			str_eq(doc_get_str(step, "host", NULL), r->host)) {
			if (doc_get_bool(step, "routine", false))
				return "";
			return is_held(r) ? doc_get_str(step, "output", "") : r->output;
		}
	}
	return r->output;
}

/* The server reports that a step of the change began or ended; refresh the page. */
static void on_progress(struct app *a, void *state, const struct doc *progress)
{
	struct progress_page *p = state;

	p->started = true;
	doc_push(p->held, doc_copy(progress));
	refresh(a, p);
}

static void open_progress(struct app *a, void *state, const struct subject *subject)
{
	struct progress_page *p = state;

	p->about = *subject;
	p->held = doc_new_list();
	text_init(&p->text, &a->now, 0);
	refresh(a, p);
	request_output(a, p);
}

static void close_progress(void *state)
{
	struct progress_page *p = state;

	step_runs_free(p->runs, p->run_count);
	proposal_row_finish(&p->row);
	review_finish(&p->review);
	free(p->error);
	doc_free(p->held);
	text_finish(&p->text);
}

static enum finding_state run_state(const struct step_run *r)
{
	if (str_eq(r->state, "ok"))
		return FINDING_OK;
	if (str_eq(r->state, "failed"))
		return FINDING_CRIT;
	return str_eq(r->state, "running") ? FINDING_DRIFT : FINDING_UNKNOWN;
}

static void add_run(struct text *t, const struct step_run *r, const char *output)
{
	enum finding_state st = run_state(r);
	char took[32] = "";

	if (r->ended_ms)
		snprintf(took, sizeof took, "%lld ms", (long long)(r->ended_ms - r->started_ms));
	text_addf(t, state_role(st), " %s ",
		st == FINDING_DRIFT ? "▸" : finding_state_sign(st, false));
	text_addf(t, AS_DIM, "%-9s", r->phase ? r->phase : "");
	t->indent = 12;
	text_words(t, AS_TEXT, r->host ? r->host : "the ops repo");
	text_words(t, AS_TEXT, ": ");
	text_words(t, AS_TEXT, r->title ? r->title : "");
	if (!str_eq(r->phase, "timer") && !str_eq(r->phase, "answer"))
		text_addf(t, AS_DIM, "  %s %s", r->state ? r->state : "", took);
	if (st == FINDING_CRIT && r->exit_status)
		text_addf(t, AS_CRIT, "  exit %d", r->exit_status);
	text_break(t);
	t->indent = 0;
	if (str_empty(output))
		return;
	t->indent = 12;
	doctext_prose(t, output, strlen(output));
	t->indent = 0;
}

static enum role_id outcome_role(const struct snap_proposal *p)
{
	enum finding_state severity = rows_proposal_severity(p->state);

	if (severity == FINDING_CRIT || severity == FINDING_WARN || p->state == PROPOSAL_COMMITTED)
		return state_role(severity);
	return AS_STRONG;
}

/* True if the approval returned an error, unless a restarted server committed the change anyway. */
static bool has_failed(const struct progress_page *p, const struct snap_proposal *s)
{
	return p->error && !(s && s->commit);
}

static void add_hosts(struct text *t, const struct strmap *hosts)
{
	for (size_t i = 0; i < hosts->keys.n; i++) {
		CLEANUP_FREE char *line = xasprintf("%s: %s", hosts->keys.v[i], hosts->values.v[i]);

		detail_pair(t, i ? "" : "hosts", AS_TEXT, line);
	}
}

static void add_outcome(struct progress_page *p, const struct snap_proposal *s)
{
	struct text *t = &p->text;
	const struct decision *decision = &p->row.decision;
	const char *why = decision->reason;
	char text[128];

	if (has_failed(p, s))
		detail_pair(t, "error", AS_CRIT, p->error);
	if (s) {
		if (!p->started || s->state != PROPOSAL_COMMITTED) /* the frame says it too */
			detail_pair(t, "state", outcome_role(s), proposal_status(s));
		if (s->note && !(has_failed(p, s) && strstr(p->error, s->note)))
			detail_pair(t, "note", AS_WARN, s->note);
	}
	for (size_t i = 0, shown = 0; i < p->review.line_count; i++)
		if (str_eq(p->review.lines[i].code, REVIEW_CODE_TO_DO))
			detail_pair(t, shown++ ? "" : "to do", AS_WARN,
				review_value(&p->review.lines[i]));
	add_hosts(t, &p->row.outcome.hosts);
	if (p->started) /* the operator has just decided, and the status line names the commit */
		return;
	if (s && s->commit)
		detail_pair(t, "commit", AS_OK, s->commit);
	if (decision->by) {
		snprintf(text, sizeof text, "%s by %s",
			decision->rejected ? "rejected" : "approved", decision->by);
		detail_pair(t, "decided", AS_TEXT, text);
	}
	if (why)
		detail_pair(t, "reason", AS_TEXT, why);
	if (s && s->plan && !s->question)
		detail_pair(t, "plan", AS_DIM, s->plan);
}

/* "running, 3 of 8 hosts": a host counts once its first step has begun. */
static void format_state(
	char *out, size_t size, const struct progress_page *p, const struct snap_proposal *s)
{
	CLEANUP(strs_finish) struct strs begun = {0};
	bool runs = s->state == PROPOSAL_APPLYING || s->state == PROPOSAL_APPLIED ||
		    s->state == PROPOSAL_WAVE_DONE;

	for (size_t i = 0; i < p->run_count; i++)
		if (p->runs[i].host && !strs_has(&begun, p->runs[i].host))
			strs_add(&begun, p->runs[i].host);
	if (runs && s->hosts.n > 1)
		snprintf(out, size, "running, %zu of %zu hosts", begun.n, s->hosts.n);
	else
		snprintf(out, size, "%s", proposal_status(s));
}

static const char *explain_no_steps(const struct progress_page *p, const struct snap_proposal *s)
{
	if (s && s->question)
		return " waiting for the hosts ...";
	if (s && s->state == PROPOSAL_APPROVED && s->note)
		return " no step has run yet";
	if (p->waiting)
		return " checking that nothing has changed since the review ...";
	if (s && s->state == PROPOSAL_COMMITTED)
		return " only the ops repo was changed";
	return " no step was run";
}

static void draw_progress(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct progress_page *p = state;
	const struct snap_proposal *s = snapshot_proposal(a->snap, p->about.proposal);
	char title[200], right[64] = "";
	struct frame f = {.title = title, .right = right, .focus = true};
	struct text *t = &p->text;

	text_clear(t);
	t->wrap = text_wrap_in(at);
	add_outcome(p, s);
	text_break(t);
	for (size_t i = 0; i < p->run_count; i++)
		add_run(t, &p->runs[i], output_of(p, &p->runs[i]));
	if (!p->run_count)
		text_add(t, AS_DIM, explain_no_steps(p, s));
	snprintf(title, sizeof title, "%s  %s", p->about.proposal, s && s->title ? s->title : "");
	if (s)
		format_state(right, sizeof right, p, s);
	text_draw_framed(t, d, at, &f);
}

/* Return the proposal with which the server goes on after this one, while that waits; or NULL. */
static char *next_proposal(const struct app *a, const struct progress_page *p)
{
	const struct snap_proposal *next =
		p->row.outcome.rest ? snapshot_proposal(a->snap, p->row.outcome.rest) : nullptr;

	return next && proposal_state_waits(next->state) ? p->row.outcome.rest : nullptr;
}

static void open_next(const struct call *c)
{
	char *next = next_proposal(c->app, c->state);

	if (next)
		change_open_proposal(c->app, &(struct subject){.proposal = next});
	else if (c->proposal && c->proposal->commit)
		app_open(c->app, &page_commit,
			&(struct subject){.type = SUBJECT_COMMIT, .name = c->proposal->commit});
}

static bool is_unfinished(const struct call *c)
{
	const struct snap_proposal *p = c->proposal;

	return p && (p->state == PROPOSAL_HELD || p->state == PROPOSAL_INTERRUPTED);
}

static void close_unfinished(const struct call *c)
{
	if (is_unfinished(c))
		change_ask_reason(c->app, c->action == DO_APPROVE ? REASON_KEEP : REASON_ROLL_BACK,
			&(struct subject){.proposal = c->subject.proposal});
}

static const struct page_action actions[] = {
	{DO_APPROVE, close_unfinished, is_unfinished},
	{DO_REJECT, close_unfinished, is_unfinished},
	{DO_OPEN, open_next, NULL},
	{0},
};

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((const struct progress_page *)state)->about.proposal);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct progress_page *p = state;
	const struct snap_proposal *s = snapshot_proposal(a->snap, p->about.proposal);

	if (p->waiting)
		buf_adds(out, "running; you can leave this review, but do not quit");
	else if (s && s->state == PROPOSAL_APPROVED)
		buf_adds(out, "queued; press x to cancel it");
	else if (next_proposal(a, p))
		buf_addf(out, "press ⏎ to review %s, which goes on from here", next_proposal(a, p));
	else if (s && s->commit)
		buf_addf(out, "%s%s as %.7s; press ⏎ to open it",
			p->refused ? "another approval came first: " : "",
			s->state == PROPOSAL_COMMITTED ? "committed" : "recorded", s->commit);
	else if (s && (s->state == PROPOSAL_HELD || s->state == PROPOSAL_INTERRUPTED))
		buf_adds(out,
			"check the host, then press A to keep it as it is, or ctrl-x to roll back");
	else if (s && s->unrecorded)
		buf_adds(out, "press c to retry the commit");
	else if (s && s->state == PROPOSAL_OUTDATED)
		buf_adds(out, "something has changed since the review: press a to read it again");
}

static const struct page_class page_progress = {
	.name = "progress",
	.contexts = IN_TEXT | IN_PROPOSAL,
	.actions = actions,
	.acts_on_subject = true,
	.size = sizeof(struct progress_page),
	.open = open_progress,
	.close = close_progress,
	.draw = draw_progress,
	.refresh = refresh,
	.crumb = crumb,
	.status = status,
};

/* The timeline also leads to proposals that are too old for the snapshot. */
static const struct snap_proposal *find_proposal(struct app *a, const char *id)
{
	struct err e;

	if (a->reader && reader_keep_proposal(a->reader, a->snap, id, &e))
		app_error(a, "%s", e.msg);
	return snapshot_proposal(a->snap, id);
}

void change_open_proposal(struct app *a, const struct subject *s)
{
	const struct snap_proposal *p = find_proposal(a, s->proposal);
	/* A proposal that is not in the snapshot yet was made a moment ago. */
	bool review =
		!p || (p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED ||
			      p->state == PROPOSAL_EXPIRED || p->state == PROPOSAL_WITHDRAWN ||
			      p->state == PROPOSAL_REJECTED);

	app_open(a, review ? &page_review : &page_progress, s);
}

void change_approve(struct app *a, const struct subject *s, struct doc *args)
{
	struct progress_page *p = app_open(a, &page_progress, s);

	p->waiting = true;
	app_request(a, REQUEST_APPROVE, args, on_progress, on_answer);
}

/* ---- retrying a failed commit ---- */

static struct progress_page *show_progress(const struct call *c)
{
	if (app_top(c->app)->class == &page_progress)
		return c->state;
	return app_open(c->app, &page_progress, &c->subject);
}

static void commit_again(const struct call *c)
{
	struct progress_page *p = show_progress(c);
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", p->about.proposal);
	free(TAKE(p->error));
	app_request(c->app, REQUEST_COMMIT, args, NULL, on_answer);
}

static bool lacks_commit(const struct call *c)
{
	return c->proposal && c->proposal->unrecorded;
}

const struct handler do_commit_again = {
	.run = commit_again,
	.offered = lacks_commit,
	.refusal = "only a change that is not in git yet can be committed again",
};
