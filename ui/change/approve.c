/* The dialog that approves a change, below the text of the change. The dialog copies the plan and
 * the hash of the text on opening, so that exactly what was read is approved, whatever happens
 * meanwhile. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "config/proposal/loose_form.h"
#include "model/pending_decisions.h"
#include "ui/app/connection.h"
#include "ui/app/dispatch.h"
#include "ui/change/approval_form.h"
#include "ui/change/change.h"
#include "ui/change/review.h"

#define RISK_LINES 4

struct approve {
	struct approval_form form;
	struct subject about;
	char *plan, *shown, *fingerprint;
	struct doc *window; /* the window for which the change is approved, or NULL for now */
	char *when;	    /* that window as text */
	bool placed;	    /* true once the change has been scrolled to its first step */
};

static void open_approve(struct app *a, void *state, const struct subject *subject)
{
	struct approve *p = state;
	const struct review_page *r = review_current(a);

	p->about = *subject;
	p->form.why.multiline = p->form.can_take = true;
	if (r) {
		p->plan = xstrdup(r->plan);
		p->shown = xstrdup(r->shown);
		p->fingerprint = xstrdup(r->fingerprint);
		p->form.confirm = xstrdup(r->confirm);
		p->form.action = r->question ? xstrdup(r->question)
					     : xasprintf("approve plan %.8s", r->plan);
		p->form.confirming = p->form.is_question = r->question;
		p->window = r->later ? doc_copy(r->window) : NULL;
		p->when = r->later ? xstrdup(r->when) : NULL;
	}
}

static void close_approve(void *state)
{
	struct approve *p = state;

	free(p->plan);
	free(p->shown);
	free(p->fingerprint);
	doc_free(p->window);
	free(p->when);
	approval_form_finish(&p->form);
}

static const char outdated[] = "the change is outdated: press esc, then a to read it again";

static bool is_outdated(struct app *a)
{
	const struct review_page *r = review_current(a);

	return !r || r->changed;
}

/* Repeat the review's warnings in the approval dialog, worst first. */
static void add_risks(struct text *t, const struct review *v)
{
	for (const struct review_line *l = v->lines; l && l < v->lines + v->line_count; l++) {
		/* Show only warnings about the change, not about the hosts' current state. */
		if (l->type != REVIEW_KEY || !l->state || l->live)
			continue;
		text_add(t, AS_TEXT, " ");
		reviewtext_value(t, l);
		text_break(t);
	}
}

/* Draw the change and the approval dialog's frame. Return the area for the input fields. */
static struct rect draw_frames(struct app *a, struct approve *p, struct draw *d, struct rect at)
{
	struct review_page *r = review_current(a);
	size_t ticked = r ? runbook_pane_ticked(&r->beside, a, NULL) : 0;
	int fields = approval_form_rows(&p->form, at);
	char title[96], right[64] = "";
	CLEANUP(text_finish) struct text risks = {0};
	struct rect panel, room;

	text_init(&risks, d->c, text_wrap_in(at));
	if (r && at.h > 12)
		add_risks(&risks, &r->review);
	panel = rect_cut_bottom(&at,
		fields + 2 + (risks.line_count < RISK_LINES ? (int)risks.line_count : RISK_LINES));
	if (r && at.h > 2) {
		if (!p->placed)
			review_show_first_step(a, r, d, at);
		p->placed = true;
		review_draw_change(a, r, d, at, false);
	}
	snprintf(title, sizeof title, "approve %s%s%s", p->about.proposal, p->when ? " for " : "",
		p->when ? p->when : "");
	if (ticked)
		snprintf(right, sizeof right, "%zu runbook step%s ticked", ticked,
			ticked == 1 ? "" : "s");
	else if (risks.line_count > RISK_LINES)
		snprintf(right, sizeof right, "the review has more risks");
	panel = frame_draw(
		d->c, panel, &(struct frame){.title = title, .right = right, .focus = true});
	room = rect_cut_bottom(&panel, fields);
	text_draw(&risks, d->c, panel);
	return room;
}

static void draw_approve(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct approve *p = state;

	approval_form_draw(
		a, &p->form, d, draw_frames(a, p, d, at), is_outdated(a) ? outdated : NULL);
}

/* What the operator still has to do; NULL if the approval can be sent. */
static const char *approval_obstacle(struct app *a, const struct approve *p)
{
	if (is_outdated(a))
		return outdated;
	if (!review_current(a)->text.end_seen)
		return review_unread(review_current(a), NULL);
	return approval_form_obstacle(&p->form);
}

static void on_pending_approved(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	const struct review_page *r = state;

	(void)result;
	if (error) {
		app_error(a, "not approved: %s", error->msg);
		return;
	}
	app_info(a, r->fingerprint ? "the key is trusted: the next sweep uses it"
				   : "these commits are now in force");
	app_close(a, state);
}

/* Approve new commits or a host key. No progress page opens; the review page gets the answer. */
static void approve_pending(struct app *a, const struct approve *p)
{
	const char *host = pending_key_host(p->about.proposal);
	enum request request = host ? REQUEST_TRUST : REQUEST_ACCEPT;
	struct doc *args = doc_new_map();

	if (host) {
		doc_set_str(args, "host", host);
		doc_set_str(args, "fingerprint", p->fingerprint);
	} else {
		doc_set_str(args, "review_hash", p->shown);
	}
	app_back(a); /* closes this dialog and frees its state */
	app_request(a, request, args, NULL, on_pending_approved);
}

static void approve(struct app *a, struct approve *p)
{
	const char *why = approval_obstacle(a, p);
	const struct runbook_pane *runbook;
	CLEANUP(subject_finish) struct subject about = {0};
	struct doc *args;

	if (why) {
		app_error(a, "not approved: %s", why);
		return;
	}
	if (pending_is_id(p->about.proposal)) {
		approve_pending(a, p);
		return;
	}
	args = doc_new_map();
	doc_set_str(args, "id", p->about.proposal);
	doc_set_str(args, "plan", p->plan);
	doc_set_str(args, "review_hash", p->shown);
	doc_set_str(args, "reason", field_text(&p->form.why));
	doc_set_bool(args, "taken", p->form.taken);
	if (p->window)
		doc_set(args, "window", doc_copy(p->window));
	if (!str_empty(p->form.confirm))
		doc_set_str(args, "typed", field_text(&p->form.typed));
	runbook = &review_current(a)->beside;
	runbook_pane_ticked(runbook, a, args);
	checklist_spend(&a->checklist, runbook->name, &runbook->scope, p->about.proposal);
	subject_copy(&about, &p->about);
	app_back(a); /* close the approval dialog */
	app_back(a); /* close the review too, so that "back" skips it */
	change_approve(a, &about, args);
}

static void take_reason(const struct call *c)
{
	struct approve *p = c->state;
	const struct review_page *r = review_current(c->app);

	if (!r || str_empty(r->reason) || str_eq(r->reason, PROPOSAL_NO_REASON)) {
		app_error(c->app, "the proposer gave no reason");
		return;
	}
	field_set(&p->form.why, r->reason);
	p->form.taken = true;
	p->form.confirming = false;
}

static void turn_page(const struct call *c)
{
	struct review_page *r = review_current(c->app);

	if (r)
		text_scroll(&r->text, (c->action == DO_PAGE_UP ? -1 : 1) * text_page(&r->text));
}

static void confirm_approval(const struct call *c)
{
	approve(c->app, c->state);
}

static void reject(const struct call *c)
{
	app_back(c->app);
	app_act(c->app, DO_REJECT);
}

static bool has_reason(const struct call *c)
{
	return !((const struct approve *)c->state)->form.is_question;
}

static const struct page_action actions[] = {
	{DO_TAKE_REASON, take_reason, has_reason},
	{DO_PAGE_UP, turn_page, NULL},
	{DO_PAGE_DOWN, turn_page, NULL},
	{DO_NEXT_FIELD, approval_form_next_field, has_reason},
	{DO_CONFIRM, confirm_approval, NULL},
	{DO_REJECT, reject, NULL},
	{0},
};

static void status(struct app *a, void *state, struct buf *out)
{
	const struct approve *p = state;
	const char *why = approval_obstacle(a, p);
	char k[32];

	keymap_key(&a->keymap, DO_CONFIRM, k, sizeof k);
	if (why)
		buf_adds(out, why);
	else if (p->form.is_question)
		buf_addf(out, "press %s to %s", k, p->form.action);
	else if (p->when)
		buf_addf(out, "%s approves plan %.8s for %s", k, p->plan, p->when);
	else
		buf_addf(out, "%s approves plan %.8s and applies it now", k, p->plan);
}

const struct page_class page_approve = {
	.name = "approve",
	.contexts = IN_DIALOG | IN_APPROVE,
	.actions = actions,
	.size = sizeof(struct approve),
	.open = open_approve,
	.close = close_approve,
	.draw = draw_approve,
	.key = approval_form_key,
	.paste = approval_form_paste,
	.status = status,
};
