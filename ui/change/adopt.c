/* The page that adopts the live state as a reference, once the operator has read the changes. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "config/proposal/review.h"
#include "ui/app/connection.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/widget/reviewtext.h"

struct adopt_page {
	struct subject about; /* findings to adopt; if unset, all that have no reference */
	struct doc *result;   /* the server's answer; NULL until it arrives */
	struct review review;
	char *error;
	bool fresh; /* true if the displayed text reflects the server's latest answer */
	struct text text;
	struct reviewtext form;
};

static void on_review(struct app *a, void *state, const struct doc *answer, const struct err *error)
{
	struct adopt_page *p = state;
	struct err e;

	(void)a;
	review_finish(&p->review);
	if (!error && review_from_answer(&p->review, answer, &e))
		error = &e;
	doc_free(p->result);
	p->result = error ? NULL : doc_share(answer);
	str_set(&p->error, error ? error->msg : NULL);
	p->fresh = false;
	p->text.end_seen = false;
}

static void close_page(void *state)
{
	struct adopt_page *p = state;

	review_finish(&p->review);
	doc_free(p->result);
	free(p->error);
	text_finish(&p->text);
}

/* Reset the page's text. Return true if the server has sent the changes to adopt. */
static bool begin_text(struct adopt_page *p, struct rect at)
{
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	p->fresh = true;
	if (p->error)
		text_addf(&p->text, AS_CRIT, " %s", p->error);
	else if (!p->result)
		text_add(&p->text, AS_DIM, " reading the live state ...");
	return p->result;
}

static void toggle_details(const struct call *c)
{
	struct adopt_page *p = c->state;

	p->form.details = !p->form.details;
	p->fresh = false;
	if (p->form.details)
		p->text.top = p->text.line_count;
}

static const char read_first[] = "read all of it first: press space";

static void open_adopt(struct app *a, void *state, const struct subject *subject)
{
	struct adopt_page *p = state;
	struct doc *args = doc_new_map();
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (subject->hosts) {
		strs_split(&hosts, subject->hosts, ' ');
		doc_set_strs(args, "hosts", &hosts);
	}
	if (subject->check)
		doc_set_str(args, "check", subject->check);
	if (subject->type == SUBJECT_CONDITION)
		doc_set_bool(args, "missing", true);
	p->about = *subject;
	text_init(&p->text, &a->now, 0);
	app_request_for(a, p, REQUEST_REVIEW_ADOPT, args, NULL, on_review);
}

static void draw_adopt(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct adopt_page *p = state;
	struct text *t = &p->text;
	char title[160];
	struct frame f = {.title = title, .focus = true};

	(void)a;
	if ((!p->fresh || t->wrap != text_wrap_in(at)) && begin_text(p, at)) {
		if (p->about.hosts)
			detail_hosts(t, p->about.hosts);
		text_add(t, AS_DIM, " − reference now   + live state, the new reference\n");
		reviewtext_add(t, &p->review, &p->form);
	}
	snprintf(title, sizeof title, "Adopt  %s",
		p->about.check ? p->about.check : "all that have no reference");
	text_draw_framed(t, d, at, &f);
}

static void ask_reason(const struct call *c)
{
	struct adopt_page *p = c->state;

	if (p->result && !p->text.end_seen)
		app_error(c->app, "adopt: %s", read_first);
	else if (p->result)
		change_ask_reason(c->app, REASON_ADOPT,
			&(struct subject){.hosts = p->about.hosts,
				.check = p->about.check,
				.name = doc_get_str(p->result, "review_hash", "")});
}

static const struct page_action adopt_actions[] = {
	{DO_ADOPT, ask_reason, NULL},
	{DO_APPROVE, ask_reason, NULL},
	{DO_DETAILS, toggle_details, NULL},
	{0},
};

static void adopt_status(struct app *a, void *state, struct buf *out)
{
	const struct adopt_page *p = state;
	char key[32];

	keymap_key(&a->keymap, DO_ADOPT, key, sizeof key);
	if (p->result && p->text.end_seen)
		buf_addf(out, "%s commits these as references, after asking for a reason", key);
	else if (p->result)
		buf_adds(out, read_first);
}

const struct page_class page_adopt = {
	.name = "adopt",
	.contexts = IN_TEXT | IN_ADOPT,
	.actions = adopt_actions,
	.size = sizeof(struct adopt_page),
	.open = open_adopt,
	.close = close_page,
	.draw = draw_adopt,
	.status = adopt_status,
};

static void adopt(const struct call *c)
{
	if (c->subject.type == SUBJECT_CONDITION && !app_has_marks(c->app))
		app_open(c->app, &page_adopt, &c->subject);
	else
		app_open_for_targets(c, &page_adopt);
}

static bool can_adopt(const struct call *c)
{
	return app_has_marks(c->app) || !c->finding || call_has_drift(c) ||
	       c->finding->condition == CONDITION_NO_REFERENCE;
}

const struct handler do_adopt = {.run = adopt, .offered = can_adopt};
