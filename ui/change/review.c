#include "config.h"

#include "ui/change/review.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/dispatch.h"
#include "ui/app/view.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"

#define WIDE 120 /* minimum screen width for showing the runbook beside the change */

/* ---- getting the review ---- */

static void clear_review(struct review_page *r)
{
	char **strings[] = {&r->why, &r->plan, &r->reason, &r->runbook, &r->confirm, &r->forbidden,
		&r->note, &r->question, &r->fingerprint, &r->when};

	doc_free(TAKE(r->window));
	review_finish(&r->review);
	for (size_t i = 0; i < sizeof strings / sizeof *strings; i++) {
		free(*strings[i]);
		*strings[i] = NULL;
	}
	r->text.end_seen = false;
	r->fresh = r->sides = false;
	r->split.wrap = 0;
}

static void show_failure(struct review_page *r, const char *why)
{
	clear_review(r);
	r->state = REVIEW_FAILED;
	r->why = xstrdup(why);
}

static void read_verdict(struct review_page *r, const struct doc *v)
{
	r->confirm = xstrdup(doc_get_str(v, "confirm", NULL));
	r->question = xstrdup(doc_get_str(v, "question", NULL));
	r->forbidden = xstrdup(doc_get_str(v, "reason", NULL));
	if (!action_parse(doc_get_str(v, "action", ""), &r->action))
		r->action = ACTION_FORBID;
}

/* Set up the review of new commits or of a host key, to which no policy rule applies. */
static void read_pending(struct review_page *r, const struct doc *answer)
{
	const char *host = pending_key_host(r->about.proposal);

	r->question = xstrdup(host ? "trust this key" : "put these commits into force");
	r->confirm = xstrdup(doc_get_str(answer, "jump", host));
	r->fingerprint = xstrdup(doc_get_str(answer, "fingerprint", NULL));
	r->action = doc_get_bool(answer, "waits", false) ? ACTION_APPROVE : ACTION_FORBID;
	r->forbidden = xstrdup("there is nothing to approve");
}

static void load_runbook(struct app *a, struct review_page *r)
{
	runbook_pane_load(&r->beside, a, r->runbook, &r->about);
}

/* Describe how a proposal ended, as in "rejected by max: not now". Caller frees. */
static char *how_it_ended(const struct proposal_row *row)
{
	const char *why = row->decision.rejected ? row->decision.reason : row->p.note;
	struct buf out = {0};

	buf_adds(&out, proposal_status(&row->p));
	if (row->decision.rejected && row->decision.by)
		buf_addf(&out, " by %s", row->decision.by);
	if (!str_empty(why))
		buf_addf(&out, ": %s", why);
	return buf_take(&out);
}

/* Show the stored review, read-only. `why` explains why no current review is available. */
static void show_stored(struct app *a, struct review_page *r, const char *why)
{
	struct proposal_row row = {0};
	CLEANUP(doc_freep) struct doc *review = NULL, *verdict = NULL;
	struct err e = {0};

	if (pending_is_id(r->about.proposal)) {
		show_failure(r, why);
		return;
	}
	clear_review(r);
	if (!a->reader || reader_proposal(a->reader, r->about.proposal, &row, &e) < 0) {
		show_failure(r, e.msg[0] ? e.msg : "the store does not exist yet");
		return;
	}
	r->state = REVIEW_STORED;
	r->why = xstrdup(why);
	r->reason = xstrdup(row.reason);
	r->runbook = xstrdup(row.p.runbook);
	r->plan = xstrdup(row.p.plan);
	r->at = row.p.state;
	if (proposal_state_is_final(r->at))
		r->note = how_it_ended(&row);
	else if (!row.shown)
		r->note = xstrdup(row.p.note);
	if (row.review && json_read(&review, row.review, strlen(row.review), "review", &e) == 0 &&
		review_from_doc(&r->review, review, &e) < 0)
		review_finish(&r->review);
	if (row.verdict &&
		json_read(&verdict, row.verdict, strlen(row.verdict), "verdict", &e) == 0)
		read_verdict(r, verdict);
	load_runbook(a, r);
	proposal_row_finish(&row);
}

static void on_review(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct review_page *r = state;
	struct err e;

	if (error) {
		show_stored(a, r, error->msg);
		if (!r->review.line_count)
			show_failure(r, error->msg);
		return;
	}
	clear_review(r);
	if (review_from_answer(&r->review, result, &e) < 0) {
		show_failure(r, e.msg);
		return;
	}
	snprintf(r->shown, sizeof r->shown, "%s", doc_get_str(result, "review_hash", ""));
	r->plan = xstrdup(doc_get_str(result, "plan", ""));
	r->reason = xstrdup(doc_get_str(result, "reason", ""));
	r->runbook = xstrdup(doc_get_str(result, "runbook", NULL));
	r->window = doc_get(result, "window") ? doc_copy(doc_get(result, "window")) : NULL;
	r->when = r->window ? review_window_text(r->window)
			    : xstrdup(doc_get_str(result, "unschedulable", NULL));
	if (pending_is_id(r->about.proposal))
		read_pending(r, result);
	else
		read_verdict(r, doc_get(result, "verdict"));
	load_runbook(a, r);
	r->changed = false;
	if (!proposal_state_parse(doc_get_str(result, "state", ""), &r->at))
		r->at = PROPOSAL_PROPOSED;
	r->state = REVIEW_SHOWN;
}

/* Why this cockpit cannot get a fresh review, or NULL. Every role may read new commits. */
static const char *request_obstacle(struct app *a, const struct review_page *r)
{
	if (str_eq(r->about.proposal, PENDING_COMMITS) && a->server.connected)
		return NULL;
	return app_forbidden(a, DO_REVIEW);
}

static void request_review(struct app *a, struct review_page *r)
{
	const char *why = request_obstacle(a, r);
	const char *id = r->about.proposal;
	enum request request = REQUEST_REVIEW;
	struct doc *args;

	r->postponed = why;
	if (why) {
		show_stored(a, r, why);
		return;
	}
	args = doc_new_map();
	if (pending_key_host(id)) {
		request = REQUEST_TRUST;
		doc_set_str(args, "host", pending_key_host(id));
	} else if (str_eq(id, PENDING_COMMITS)) {
		request = REQUEST_INCOMING;
	} else {
		doc_set_str(args, "id", id);
	}
	r->state = REVIEW_ASKING;
	r->sides = false;
	app_request(a, request, args, NULL, on_review);
}

static void open_review(struct app *a, void *state, const struct subject *subject)
{
	struct review_page *r = state;

	r->about = *subject;
	r->scroll_for = DO_COUNT;
	r->at = PROPOSAL_PROPOSED;
	text_init(&r->text, &a->now, 0);
	text_init(&r->split, &a->now, 0);
	request_review(a, r);
}

static void close_review(void *state)
{
	struct review_page *r = state;

	clear_review(r);
	text_finish(&r->text);
	text_finish(&r->split);
	runbook_pane_finish(&r->beside);
}

static void refresh(struct app *a, void *state)
{
	struct review_page *r = state;
	const struct snap_proposal *p = snapshot_proposal(a->snap, r->about.proposal);
	const char *why = request_obstacle(a, r);

	if (p && r->state == REVIEW_SHOWN && p->state != r->at)
		r->changed = true;
	if (r->state == REVIEW_STORED) {
		bool sides = r->sides;

		show_stored(a, r, why ? why : "");
		r->sides = sides && r->review.line_count;
	} else {
		load_runbook(a, r);
	}
}

/* ---- building the review's text ---- */

/* While there is no review: say why, and show what the snapshot knows of the proposal. */
static void build_summary(struct app *a, struct review_page *r, struct draw *d)
{
	const struct snap_proposal *p = snapshot_proposal(a->snap, r->about.proposal);
	bool asking = r->state == REVIEW_ASKING;

	text_add(&r->text, AS_TEXT, " ");
	r->text.indent = 1;
	text_words(&r->text, asking ? AS_DIM : AS_CRIT,
		asking ? "reading the present state ..." : r->why);
	text_break(&r->text);
	r->text.indent = 0;
	text_break(&r->text);
	if (p)
		detail_proposal(&r->text, d, p);
}

static void build_text(struct app *a, struct review_page *r, struct draw *d, struct rect at)
{
	bool has_review = r->state == REVIEW_SHOWN || r->state == REVIEW_STORED;
	int wrap = text_wrap_in(at);
	struct reviewtext form = r->form;

	form.rows = at.h - 2;
	form.sides = r->sides;
	form.now_ms = d->now_ms;
	if (r->sides && r->split.wrap != wrap) {
		text_clear(&r->split);
		r->split.wrap = wrap;
		reviewtext_add(&r->split, &r->review, &form);
	}
	if (r->sides || (has_review && r->fresh && r->text.wrap == wrap))
		return;
	text_clear(&r->text);
	r->text.wrap = wrap;
	r->fresh = has_review;
	if (r->state == REVIEW_STORED && !r->review.line_count) {
		text_add(&r->text, AS_DIM,
			proposal_state_is_final(r->at)
				? " closed long ago: its text is no longer stored\n"
				: " not reviewed yet: an operator must open it first\n");
	} else if (has_review) {
		if (r->state == REVIEW_STORED && r->note)
			text_column(&r->text, 1, AS_CRIT, r->note);
		r->folds = reviewtext_add(&r->text, &r->review, &form);
	} else {
		build_summary(a, r, d);
	}
}

/* ---- the page ---- */

/* Scroll the review to its first step, or further to bring the first changed line into view. */
static void scroll_to_change(struct text *t, struct rect at)
{
	size_t head = 0, change, rows = (size_t)at.h - 2;

	while (head < t->line_count && !t->lines[head].mark)
		head++;
	for (change = head + 1; change < t->line_count && !t->lines[change].mark;)
		change++;
	t->top = change < t->line_count && change - head > rows * 2 / 3 ? change - rows / 3 : head;
}

void review_draw_change(
	struct app *a, struct review_page *r, struct draw *d, struct rect at, bool focus)
{
	const struct snap_proposal *p = snapshot_proposal(a->snap, r->about.proposal);
	struct text *t = r->sides ? &r->split : &r->text;
	char title[200], right[80];
	struct frame f = {.title = title, .focus = focus};

	build_text(a, r, d, at);
	if (r->scroll_for == DO_MORE)
		scroll_to_change(t, at);
	else if (r->scroll_for == DO_DETAILS || r->scroll_for == DO_LESS)
		t->top = r->scroll_for == DO_DETAILS && r->form.details ? t->line_count : 0;
	r->scroll_for = DO_COUNT;
	snprintf(title, sizeof title, "%s%s%s", r->about.proposal, p ? "  " : "",
		p && p->title ? p->title : "");
	if (!str_empty(r->plan) && !(p && p->question)) {
		snprintf(right, sizeof right, "plan %.8s", r->plan);
		f.right = right;
	}
	text_draw_framed(t, d, at, &f);
}

void review_show_first_step(struct app *a, struct review_page *r, struct draw *d, struct rect at)
{
	size_t first, last;

	build_text(a, r, d, at);
	if (!r->text.end_seen && text_unseen(&r->text, &first, &last))
		r->text.top = first - 1;
	else
		scroll_to_change(&r->text, at);
}

/* Ask for the review that was postponed while the cockpit was starting or had no server. Only
 * the page on top can send a request. */
static void request_postponed(struct app *a, struct review_page *r)
{
	if (request_obstacle(a, r))
		r->postponed = r->state != REVIEW_SHOWN;
	else if (r->postponed && app_top(a)->state == r)
		request_review(a, r);
}

static void draw_review(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct review_page *r = state;

	request_postponed(a, r);
	if (r->beside.source && d->c->w >= WIDE && !r->sides)
		runbook_pane_draw(&r->beside, a, d, rect_cut_right(&at, at.w / 3), false);
	d->c->cursor_x = -1;
	review_draw_change(a, r, d, at, true);
}

const char *review_unread(struct review_page *r, const char *key)
{
	size_t first, last;

	if (r->text.end_seen)
		return NULL;
	if (!text_unseen(&r->text, &first, &last))
		return "review is truncated";
	if (!key)
		key = first <= r->text.top ? "page-up" : "page-down";
	snprintf(r->unread, sizeof r->unread,
		"read all of it first: press %s for lines %zu-%zu of %zu", key, first, last,
		r->text.line_count);
	return r->unread;
}

/* Why the change cannot be approved now, even if it was read; NULL if it can. */
static const char *approval_obstacle(struct app *a, struct review_page *r)
{
	if (r->state == REVIEW_FAILED)
		return "it cannot be approved, for the reason above";
	if (r->state != REVIEW_SHOWN)
		return r->state == REVIEW_ASKING ? "still reading the files on the hosts"
						 : "this is not a fresh review";
	if (r->changed)
		return "the review is outdated: press a to read it again";
	if (r->at != PROPOSAL_PROPOSED)
		return "this proposal does not wait for an approval";
	if (r->action == ACTION_FORBID)
		return r->forbidden ? r->forbidden : "the policy forbids it";
	if (r->sides)
		return "only the unified form can be approved: press D";
	/* The server refuses to approve changes while new commits await review. */
	if (a->snap->incoming && !r->question)
		return "new commits must be approved first: press i to see them";
	return NULL;
}

struct review_page *review_current(struct app *a)
{
	for (size_t i = a->page_count; i-- > 0;) {
		if (a->pages[i].class == &page_review)
			return a->pages[i].state;
	}
	return NULL;
}

static void approve(const struct call *c)
{
	struct review_page *r = c->state;
	const char *why = approval_obstacle(c->app, r);

	r->later = c->action == DO_SCHEDULE;
	if (why && why == r->forbidden) /* the policy may allow the change by now */
		app_error(c->app, "approve: forbidden (press a to check again): %s", why);
	else if (why)
		app_error(c->app, "approve: %s", why);
	else if (r->later && !r->window)
		app_error(c->app, "only now: %s", r->when ? r->when : "it is not a change");
	else
		app_open(c->app, &page_approve, &c->subject);
}

static bool can_approve(const struct call *c)
{
	const struct review_page *r = c->state;

	return r->state == REVIEW_SHOWN && !r->changed && r->at == PROPOSAL_PROPOSED && !r->sides &&
	       r->action != ACTION_FORBID;
}

static bool can_schedule(const struct call *c)
{
	return can_approve(c) && ((const struct review_page *)c->state)->window;
}

static void reject(const struct call *c)
{
	if (pending_is_id(c->subject.proposal))
		app_info(c->app, "%s", pending_how_to_reject(c->subject.proposal));
	else
		change_ask_reason(
			c->app, REASON_REJECT, &(struct subject){.proposal = c->subject.proposal});
}

static bool can_reject(const struct call *c)
{
	const struct snap_proposal *p = c->proposal;

	return !p || p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED;
}

/* True if the review is stale or has failed, and should be requested again. */
static bool is_outdated(const struct call *c)
{
	const struct review_page *r = c->state;

	return r->changed || r->state == REVIEW_FAILED;
}

static void read_again(const struct call *c)
{
	if (c->action == DO_REVIEW || is_outdated(c))
		request_review(c->app, c->state);
}

static void toggle_sides(const struct call *c)
{
	struct review_page *r = c->state;

	r->sides = !r->sides && r->review.line_count;
	/* Switch the focused text now, because more keys may arrive before the next redraw. */
	app_top(c->app)->text = r->sides ? &r->split : &r->text;
}

/* Show or hide a review's details or unchanged lines. Changed lines always stay visible. */
static void change_form(const struct call *c)
{
	struct review_page *r = c->state;
	struct reviewtext was = r->form;

	if (c->action == DO_DETAILS)
		r->form.details = !r->form.details;
	else
		r->form.unfolded = c->action == DO_MORE;
	if (was.details == r->form.details && was.unfolded == r->form.unfolded)
		return;
	r->fresh = false;
	r->split.wrap = 0;
	r->scroll_for = c->action;
}

/* True if leaving the review should withdraw a proposal made from a menu and still undecided. */
static bool is_unwanted(const struct review_page *r)
{
	return r->tentative && !r->changed && r->at == PROPOSAL_PROPOSED &&
	       r->action != ACTION_TWO_PERSON;
}

#define WITHDRAWING "withdrawing %s ..."

static void on_withdrawn(struct app *a, void *, const struct doc *result, const struct err *error)
{
	const char *id = doc_get_str(result, "id", "");
	CLEANUP_FREE char *begun = xasprintf(WITHDRAWING, id);

	if (error)
		app_error(a, "withdraw: %s", error->msg);
	else if (str_eq(a->message, begun)) /* after a key, the line belongs to a later action */
		app_info(a, "%s is withdrawn; nothing was done", id);
}

static void leave_review(const struct call *c)
{
	const struct review_page *r = c->state;
	struct doc *args = NULL;

	if (c->action == DO_BACK && app_clear_view(c->app))
		return;
	if (is_unwanted(r))
		doc_set_str(args = doc_new_map(), "id", r->about.proposal);
	app_back(c->app);
	if (!args)
		return;
	app_info(c->app, WITHDRAWING, doc_get_str(args, "id", ""));
	app_request(c->app, REQUEST_WITHDRAW, args, NULL, on_withdrawn);
}

static const char *hint(void *state, enum action_id action, const char *usual)
{
	if (action == DO_CLOSE)
		return NULL;
	if (action == DO_REVIEW && ((const struct review_page *)state)->state == REVIEW_FAILED)
		return "try again";
	return action == DO_BACK && is_unwanted(state) ? "withdraw" : usual;
}

static const struct page_action actions[] = {
	{DO_BACK, leave_review, NULL},
	{DO_CLOSE, leave_review, NULL},
	{DO_APPROVE, approve, can_approve},
	{DO_SCHEDULE, approve, can_schedule},
	{DO_REJECT, reject, can_reject},
	{DO_REVIEW, read_again, is_outdated},
	{DO_OPEN, read_again, NULL},
	{DO_SIDES, toggle_sides, NULL},
	{DO_MORE, change_form, NULL},
	{DO_LESS, change_form, NULL},
	{DO_DETAILS, change_form, NULL},
	{0},
};

static void crumb(void *state, struct buf *out)
{
	buf_adds(out, ((const struct review_page *)state)->about.proposal);
}

static void status(struct app *a, void *state, struct buf *out)
{
	struct review_page *r = state;
	const char *why =
		approval_obstacle(a, r) ? approval_obstacle(a, r) : review_unread(r, "space");

	if (r->state == REVIEW_STORED && proposal_state_is_final(r->at))
		buf_adds(out, r->note);
	else if (r->state == REVIEW_STORED)
		buf_addf(out, "the last review%s%s", r->why[0] ? "; " : "", r->why);
	else if (why)
		buf_adds(out, why);
	else if (r->question)
		buf_addf(out, "you have read all of it; press A to %s", r->question);
	else if (!r->window && r->when)
		buf_addf(out, "you have read all of it; press A to approve, only now: %s", r->when);
	else if (r->window && !r->folds)
		buf_addf(out, "you have read all of it; press A to approve, or W for %s", r->when);
	else
		buf_addf(out, "you have read all of it; press A to approve%s",
			r->folds ? ", or + for the unchanged lines" : "");
}

const struct page_class page_review = {
	.name = "review",
	.contexts = IN_REVIEW | IN_TEXT,
	.actions = actions,
	.acts_on_subject = true,
	.can_reopen = true,
	.size = sizeof(struct review_page),
	.open = open_review,
	.close = close_review,
	.draw = draw_review,
	.refresh = refresh,
	.crumb = crumb,
	.status = status,
	.hint = hint,
};
