/* The page that adopts the live state as a reference, once the operator has read the changes. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "config/proposal/review.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/widget/difftext.h"
#include "ui/widget/reviewtext.h"

#define FILES_MAX 15 /* the most files that are offered singly; a longer menu needs more rows */

struct adopt_page {
	struct subject about; /* findings to adopt; if unset, all that have no reference */
	struct doc *result;   /* the server's answer; NULL until it arrives */
	struct review review;
	struct strs files; /* the files that differ, unless one of them has been chosen */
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
	strs_finish(&p->files);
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

static void add_drifted_files(struct strs *out, struct app *a, const char *host, const char *check)
{
	CLEANUP(finding_finish) struct finding f = {0};
	CLEANUP(diff_freep) struct diff *d = NULL;

	if (a->reader && reader_finding(a->reader, host, check, &f, NULL) == 0)
		d = difftext_read(&f);
	for (size_t i = 0; d && i < d->line_count && out->n <= FILES_MAX; i++)
		if (d->lines[i].type == DIFF_FILE)
			strs_add_once(out, d->lines[i].text);
}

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
	if (subject->item) {
		doc_set_str(args, "path", subject->item);
		doc_set_bool(args, "keep_private", subject->type != SUBJECT_REFERENCE);
	}
	if (subject->type == SUBJECT_CONDITION)
		doc_set_bool(args, "missing", true);
	for (size_t i = 0; subject->check && !subject->item && i < hosts.n; i++)
		add_drifted_files(&p->files, a, hosts.v[i], subject->check);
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

/* Replace the page with one for the chosen file. */
static void on_file(struct app *a, const char *path, const char *typed)
{
	CLEANUP(subject_finish) struct subject about = {0};
	struct subject one = app_top(a)->about;

	(void)typed;
	if (app_top(a)->class != &page_adopt)
		return;
	one.item = path;
	subject_copy(&about, &one);
	app_back(a);
	app_open(a, &page_adopt, &about);
}

static bool has_several_files(const struct call *c)
{
	const struct adopt_page *p = c->state;

	return p->files.n > 1;
}

static void choose_file(const struct call *c)
{
	const struct adopt_page *p = c->state;

	if (!has_several_files(c)) {
		app_error(c->app, "adopt: there are not several files to choose from");
		return;
	}
	menu_begin(c->app,
		p->files.n > FILES_MAX ? "Adopt one file (for others: opsdeck drift adopt --path)"
				       : "Adopt one file",
		on_file);
	for (size_t i = 0; i < p->files.n && i < FILES_MAX; i++)
		menu_add(c->app, "123456789abcdef", p->files.v[i], NULL, p->files.v[i]);
}

static const struct page_action adopt_actions[] = {
	{DO_ADOPT_FILE, choose_file, has_several_files},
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
