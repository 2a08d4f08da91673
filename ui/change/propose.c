/* Send a short proposal: put a drift back, or undo a change. The review replaces this page, which
 * stays only to show why the server refused. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "store/read.h"
#include "ui/app/app.h"
#include "ui/change/draft.h"
#include "ui/widget/text.h"

struct proposing {
	const char *title;
	char *refusal;
	struct draft draft; /* of an edit */
	struct text text;
};

void app_open_proposal(struct app *a, const struct subject *s)
{
	const struct snap_proposal *p = snapshot_proposal(a->snap, s->proposal);
	/* One that the snapshot lacks was proposed a moment ago. */
	bool review =
		!p || (p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED ||
			      p->state == PROPOSAL_EXPIRED || p->state == PROPOSAL_WITHDRAWN ||
			      p->state == PROPOSAL_REJECTED);

	app_open(a, review ? &page_review : &page_progress, s);
}

static void refuse(struct proposing *p, const char *why)
{
	free(p->refusal);
	p->refusal = p->draft.keep ? xasprintf("%s. Your text is kept in %s", why, p->draft.file)
				   : xstrdup(why);
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct proposing *p = state;
	/* The new proposal, or the one that has the same plan. */
	const char *id = error ? error->existing : doc_get_str(result, "id", "");

	if (error && !*id) {
		refuse(p, error->msg);
		return;
	}
	p->draft.keep = false;
	if (app_top(a)->state == p) {
		app_back(a);
		app_unmark(a);
		app_open_proposal(a, &(struct subject){.proposal = id});
	} else { /* keys that are meant for another page must not reach the review */
		app_close(a, p);
		app_info(a, "proposed as %s", id);
	}
}

/* Takes `proposal`. */
static void send_proposal(struct app *a, struct doc *proposal)
{
	struct doc *args = doc_new_map();

	doc_set(args, "proposal", proposal);
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
}

/* Takes `proposal`, which is NULL if it is sent later. */
static void *propose(struct app *a, const char *title, struct doc *proposal)
{
	struct proposing *p = xcalloc(1, sizeof *p);

	p->title = title;
	text_init(&p->text, &a->now, 0);
	app_top(a)->state = p; /* an error may come at once */
	if (proposal)
		send_proposal(a, proposal);
	return p;
}

static void *open_put_back(struct app *a, const struct subject *s)
{
	struct doc *proposal = doc_new_map();
	CLEANUP(strs_finish) struct strs hosts = {0};

	strs_split(&hosts, s->hosts, ' ');
	doc_set_str(proposal, "put_back", s->check);
	doc_set_strs(proposal, "hosts", &hosts);
	return propose(a, "Put back", proposal);
}

static void *open_undo(struct app *a, const struct subject *s)
{
	struct doc *proposal = doc_new_map();

	doc_set_str(proposal, "undo", s->proposal ? s->proposal : s->name);
	return propose(a, "Undo", proposal);
}

static void close_page(void *state)
{
	CLEANUP_FREE struct proposing *p = state;

	free(p->refusal);
	draft_finish(&p->draft);
	text_finish(&p->text);
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct proposing *p = state;

	(void)a;
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	text_add(&p->text, AS_TEXT, " ");
	p->text.indent = 1;
	text_words(
		&p->text, p->refusal ? AS_TEXT : AS_DIM, p->refusal ? p->refusal : "proposing ...");
	text_draw_framed(&p->text, d, at,
		&(struct frame){.title = p->title,
			.right = p->refusal ? "not proposed" : "",
			.focus = true});
}

static bool act(struct app *a, void *state, enum action_id action)
{
	(void)a;
	return text_act(&((struct proposing *)state)->text, action);
}

const struct page_class page_put_back = {
	.name = "put back",
	.contexts = IN_TEXT,
	.open = open_put_back,
	.close = close_page,
	.draw = draw_page,
	.act = act,
};

const struct page_class page_undo = {
	.name = "undo",
	.contexts = IN_TEXT,
	.open = open_undo,
	.close = close_page,
	.draw = draw_page,
	.act = act,
};

/* ---- editing ---- */

static void *open_edit(struct app *a, const struct subject *s)
{
	(void)s;
	return propose(a, "Edit", NULL);
}

const struct page_class page_edit = {
	.name = "edit",
	.contexts = IN_TEXT,
	.open = open_edit,
	.close = close_page,
	.draw = draw_page,
	.act = act,
};

const struct subject *app_document(struct app *a)
{
	const struct subject *s = app_list(a) ? app_subject(a) : &app_top(a)->about;

	if (app_list(a) && str_eq(s->kind, rows_fleet.name)) /* an outage, not fleet.yml */
		return NULL;
	return s->name && draft_is_possible(s->kind) ? s : NULL;
}

/* Make the draft, or refuse once if the accepted text has changed since it was made. */
static int read_base(struct app *a, struct draft *d, struct err *e)
{
	const struct subject *s = &app_top(a)->about;
	CLEANUP_FREE char *text = NULL;
	int rc = reader_doc(a->reader, s->kind, s->name, &text, e);

	if (rc == 0 && !d->base) {
		rc = draft_init(d, s->kind, s->name, text, e);
		if (rc)
			draft_finish(d);
	} else if (rc == 0 && !str_eq(text, d->base)) {
		free(d->base);
		d->base = xstrdup(text);
		rc = err_set(e, ERR_CONFLICT,
			"%s has changed in the meantime; edit again to propose your version anyway",
			d->path);
	}
	return rc;
}

static void run_editor(struct app *a, struct proposing *p)
{
	struct doc *proposal = NULL;
	CLEANUP(strs_finish) struct strs argv = {0};
	struct err e;
	int status, rc;

	if (!p->draft.base && read_base(a, &p->draft, &e)) {
		refuse(p, e.msg);
		return;
	}
	draft_editor(&argv, &p->draft);
	status = app_run(a, "edit", &argv, 1);
	rc = draft_proposal(&proposal, &p->draft, &e);
	if (rc == 0 && !proposal) {
		if (status >= 0)
			app_info(a, "%s is unchanged", p->draft.path);
		app_back(a);
	} else if (rc || status || read_base(a, &p->draft, &e)) {
		refuse(p, status ? "The editor failed" : e.msg);
		doc_free(proposal);
	} else {
		free(p->refusal);
		p->refusal = NULL;
		send_proposal(a, proposal);
	}
}

/* Open the page that edits the finding's reference, or the list of its files. */
static void open_reference(struct app *a, const struct finding *f)
{
	struct subject list = {.kind = rows_references.name, .host = f->host, .check = f->check};
	struct rows_input in = app_rows_input(a, &list);
	CLEANUP(strs_finish) struct strs names = {0};

	rows_documents(&names, "reference", &in);
	if (names.n == 1)
		app_open(a, &page_edit, &(struct subject){.kind = "reference", .name = names.v[0]});
	else if (names.n)
		app_open(a, &page_list, &list);
	else
		app_error(a, "edit: %s on %s has no reference", f->check, f->host);
}

void app_edit(struct app *a)
{
	const struct finding *f = app_subject(a)->alike ? NULL : app_finding(a, app_subject(a));

	if (!a->reader || (!app_document(a) && !f)) {
		app_error(a, "edit: select a document, or a finding of one host");
		return;
	}
	if (!app_document(a))
		open_reference(a, f);
	else if (app_top(a)->class != &page_edit)
		app_open(a, &page_edit, app_document(a));
	else if (!((struct proposing *)app_top(a)->state)->refusal)
		return; /* the answer is still to come */
	if (app_top(a)->class == &page_edit)
		run_editor(a, app_top(a)->state);
}
