/* Changes to the ops repo that an operator must read completely before taking them: live state that
 * becomes a reference (adopt), and new commits (incoming). */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "codec/pages.h"
#include "ui/app/connection.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/page/detail.h"
#include "ui/widget/difftext.h"

struct changes_page {
	struct subject about; /* adopt: hosts and check; without them, all that lack a reference */
	enum request request;
	struct doc *args;    /* of the request, or NULL */
	struct paging pages; /* read so far */
	bool reading;	     /* until the last page has come */
	struct doc *result;  /* all pages; NULL until the last one has come */
	char *error;
	bool fresh; /* text matches result */
	bool sent;  /* incoming: waiting for the server to accept */
	struct text text;
};

static void on_page(struct app *a, void *state, const struct doc *answer, const struct err *error);

static void read_page(struct app *a, struct changes_page *p)
{
	struct doc *args = p->args ? doc_copy(p->args) : doc_new_map();

	doc_set_str(args, "after", p->pages.shown);
	p->reading = true;
	app_request_for(a, p, p->request, args, NULL, on_page);
}

static void on_page(struct app *a, void *state, const struct doc *answer, const struct err *error)
{
	struct changes_page *p = state;
	struct err e = {0};
	bool more;

	if (!error && paging_add(&p->pages, answer, &more, &e))
		error = &e;
	if (!error && more) {
		read_page(a, p);
		return;
	}
	p->reading = false;
	doc_free(p->result);
	free(p->error);
	p->result = error ? NULL : doc_copy(p->pages.all);
	p->error = error ? xstrdup(error->msg) : NULL;
	p->fresh = false;
	p->text.end_seen = false;
	paging_finish(&p->pages);
}

/* Open a page that shows the answer to a request; takes args. */
static void open_page(struct app *a, void *state, const struct subject *subject,
	enum request request, struct doc *args)
{
	struct changes_page *p = state;

	p->about = *subject;
	p->request = request;
	p->args = args;
	text_init(&p->text, &a->now, 0);
	read_page(a, p);
}

static void close_page(void *state)
{
	struct changes_page *p = state;

	doc_free(p->args);
	paging_finish(&p->pages);
	doc_free(p->result);
	free(p->error);
	text_finish(&p->text);
}

static void add_problem(struct text *t, const struct doc *p)
{
	text_add(t, AS_WARN, " ");
	t->indent = 3;
	text_words(t, AS_WARN, doc_str(p) ? doc_str(p) : doc_get_str(p, "problem", ""));
	if (doc_get_str(p, "host", NULL))
		text_addf(t, AS_DIM, " (%s %s)", doc_get_str(p, "host", ""),
			doc_get_str(p, "check", ""));
	text_break(t);
	t->indent = 0;
}

/* Add {paths: [{path, status, diff}], problems: [...]}, and mark the end. */
static void add_changes(struct text *t, const struct doc *result)
{
	const struct doc *paths = doc_get(result, "paths"), *problems = doc_get(result, "problems");

	for (size_t i = 0; i < doc_len(problems); i++)
		add_problem(t, doc_at(problems, i));
	if (doc_len(problems))
		text_break(t);
	for (size_t i = 0; i < doc_len(paths); i++)
		difftext_path(t, doc_at(paths, i), &(struct difftext){.context = 3});
	if (!doc_len(paths)) {
		text_add(t, AS_DIM, " no changes\n");
	}
	text_add(t, AS_DIM, " (end of change)");
	text_last(t)->end = true;
	text_break(t);
}

/* Start a new text and return true once there are changes to show. */
static bool begin_text(struct changes_page *p, struct rect at, const char *waiting)
{
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	p->fresh = true;
	if (p->error)
		text_addf(&p->text, AS_CRIT, " %s", p->error);
	else if (!p->result)
		text_add(&p->text, AS_DIM, waiting);
	return p->result;
}

static const char read_first[] = "read all of it first: press space";

/* ---- adopt ---- */

static void open_adopt(struct app *a, void *state, const struct subject *subject)
{
	struct doc *args = doc_new_map();
	struct strs hosts = {0};

	if (subject->hosts) {
		strs_split(&hosts, subject->hosts, ' ');
		doc_set_strs(args, "hosts", &hosts);
		strs_finish(&hosts);
	}
	if (subject->check)
		doc_set_str(args, "check", subject->check);
	if (subject->kind == SUBJECT_CONDITION)
		doc_set_bool(args, "missing", true);
	doc_set_bool(args, "preview", true);
	open_page(a, state, subject, REQUEST_ADOPT, args);
}

static void draw_adopt(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct changes_page *p = state;
	struct text *t = &p->text;
	char title[160];
	struct frame f = {.title = title, .focus = true};

	(void)a;
	if ((!p->fresh || t->wrap != text_wrap_in(at)) &&
		begin_text(p, at, " reading the live state ...")) {
		if (p->about.hosts)
			detail_hosts(t, p->about.hosts);
		text_add(t, AS_DIM, " − reference now   + live state, the new reference\n\n");
		add_changes(t, p->result);
	}
	snprintf(title, sizeof title, "Adopt  %s",
		p->about.check ? p->about.check : "all that have no reference");
	text_draw_framed(t, d, at, &f);
}

static void ask_why(const struct call *c)
{
	struct changes_page *p = c->state;

	if (p->result && !p->text.end_seen)
		app_error(c->app, "adopt: %s", read_first);
	else if (p->result)
		change_ask_reason(c->app, REASON_ADOPT,
			&(struct subject){.hosts = p->about.hosts,
				.check = p->about.check,
				.name = doc_get_str(p->result, "shown", "")});
}

static const struct page_action adopt_actions[] = {
	{DO_ADOPT, ask_why, NULL},
	{DO_APPROVE, ask_why, NULL},
	{0},
};

static void adopt_status(struct app *a, void *state, struct buf *out)
{
	const struct changes_page *p = state;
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
	.size = sizeof(struct changes_page),
	.open = open_adopt,
	.close = close_page,
	.draw = draw_adopt,
	.status = adopt_status,
};

static void adopt(const struct call *c)
{
	if (c->subject.kind == SUBJECT_CONDITION && !app_has_marks(c->app))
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

/* ---- incoming ---- */

static void open_incoming(struct app *a, void *state, const struct subject *subject)
{
	open_page(a, state, subject, REQUEST_INCOMING, NULL);
}

static void build_incoming(struct app *a, struct changes_page *p, struct rect at)
{
	struct text *t = &p->text;
	int waiting = a->snap->incoming;

	if (!begin_text(p, at, " asking the server ...")) {
		if (!p->error)
			return;
		text_break(t);
		text_addf(t, AS_TEXT, " %d changed file%s wait%s to be accepted", waiting,
			waiting == 1 ? "" : "s", waiting == 1 ? "s" : "");
		return;
	}
	text_addf(t, AS_TEXT, " in force: %.12s   newest commit: %.12s\n",
		doc_get_str(p->result, "accepted", ""), doc_get_str(p->result, "tip", ""));
	if (doc_get_bool(p->result, "unconfirmed", false)) {
		const struct doc *last = doc_get(p->result, "last");

		text_add(t, AS_WARN, " ");
		text_words(t, AS_WARN,
			"The store is new. Is the commit in force the one that you accepted last?");
		text_break(t);
		text_addf(t, AS_TEXT, " %s (%s)\n", doc_get_str(last, "subject", ""),
			doc_get_str(last, "author", ""));
	}
	if (doc_get_bool(p->result, "fork", false)) {
		text_add(t, AS_WARN, " ");
		text_words(t, AS_WARN,
			"The remote and this repo both have new commits: accepting merges them.");
		text_break(t);
	}
	if (doc_get_bool(p->result, "rewritten", false)) {
		text_add(t, AS_ALARM,
			" history was rewritten: the newest commit does not build on the one in "
			"force ");
		text_break(t);
	}
	text_break(t);
	add_changes(t, p->result);
}

static size_t count_files(const struct doc *paths)
{
	size_t n = 0;

	for (size_t i = 0; i < doc_len(paths); i++)
		n += !doc_get_bool(doc_at(paths, i), "continued", false);
	return n;
}

static void draw_incoming(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct changes_page *p = state;
	size_t files = count_files(doc_get(p->result, "paths"));
	char title[64];
	struct frame f = {.title = title, .focus = true};

	if (!p->fresh || p->text.wrap != text_wrap_in(at))
		build_incoming(a, p, at);
	snprintf(title, sizeof title, "Incoming  %zu file%s", files, files == 1 ? "" : "s");
	text_draw_framed(&p->text, d, at, &f);
}

static void on_accepted(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct changes_page *p = state;

	(void)result;
	p->sent = false;
	if (error) {
		app_error(a, "accept: %s", error->msg);
		return;
	}
	app_info(a, "accepted: these commits are now in force");
	app_close(a, p);
}

static const char no_commits[] = "there are no new commits";

static bool has_commits(const struct changes_page *p)
{
	return doc_len(doc_get(p->result, "paths")) ||
	       doc_get_bool(p->result, "unconfirmed", false) ||
	       !str_eq(doc_get_str(p->result, "tip", ""), doc_get_str(p->result, "accepted", ""));
}

static void accept_commits(const struct call *c)
{
	struct app *a = c->app;
	struct changes_page *p = c->state;
	struct doc *args;

	if (!p->result || p->sent)
		return;
	if (!has_commits(p)) {
		app_info(a, "%s", no_commits);
		return;
	}
	if (!p->text.end_seen) {
		app_error(a, "accept: %s", read_first);
		return;
	}
	args = doc_new_map();
	doc_set_str(args, "tip", doc_get_str(p->result, "tip", ""));
	doc_set_str(args, "shown", doc_get_str(p->result, "shown", ""));
	p->sent = true;
	app_request(a, REQUEST_ACCEPT, args, NULL, on_accepted);
}

static void read_again(const struct call *c)
{
	struct changes_page *p = c->state;

	if (!p->reading)
		read_page(c->app, p);
}

static const struct page_action incoming_actions[] = {
	{DO_ACCEPT, accept_commits, NULL},
	{DO_INCOMING, read_again, NULL},
	{0},
};

static void incoming_status(struct app *a, void *state, struct buf *out)
{
	const struct changes_page *p = state;
	char key[32];

	keymap_key(&a->keymap, DO_ACCEPT, key, sizeof key);
	if (p->result && !has_commits(p))
		buf_adds(out, no_commits);
	else if (p->result && p->text.end_seen)
		buf_addf(out, "%s accepts these commits: opsdeck then works from them", key);
	else if (p->result)
		buf_adds(out, read_first);
}

static const struct page_class page_incoming = {
	.name = "incoming",
	.contexts = IN_INCOMING | IN_TEXT,
	.actions = incoming_actions,
	.can_reopen = true,
	.size = sizeof(struct changes_page),
	.open = open_incoming,
	.close = close_page,
	.draw = draw_incoming,
	.status = incoming_status,
};

static void show_incoming(const struct call *c)
{
	app_open(c->app, &page_incoming, NULL);
}

const struct handler do_incoming = {.run = show_incoming};
