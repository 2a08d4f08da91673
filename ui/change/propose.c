/* Send a proposal: restore a drift, revert a change, or a step from a menu. The review replaces
 * this page, which stays only to show why the server refused. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/yaml.h"
#include "config/proposal/proposal.h"
#include "model/guests.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/change/draft.h"
#include "ui/change/review.h"
#include "ui/page/page.h"
#include "ui/widget/text.h"

struct proposing {
	const char *title;
	char *refusal;
	struct draft draft;  /* the temporary file, if the proposal comes from an editor */
	struct doc *request; /* what to send once its trial has passed */
	bool from_menu;
	char reverts[24]; /* see struct review_page */
	struct text text;
};

static void refuse(struct proposing *p, const char *why)
{
	free(p->refusal);
	p->refusal = p->draft.keep ? xasprintf("%s%s Your text is kept in %s", why,
					     str_ends(why, "?") ? "" : ".", p->draft.file)
				   : xstrdup(why);
}

void change_show_proposed(struct app *a, void *state, const char *id, bool tentative)
{
	if (app_top(a)->state != state) { /* do not steal the focus from another page */
		app_close(a, state);
		app_info(a, "proposed as %s", id);
		return;
	}
	app_back(a);
	app_unmark(a);
	change_open_proposal(a, &(struct subject){.proposal = id});
	if (app_top(a)->class == &page_review)
		review_current(a)->tentative = tentative;
}

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct proposing *p = state;
	/* Use the ID of the new proposal or, for a duplicate, of the existing proposal. */
	const char *id = error ? error->existing : doc_get_str(result, "id", "");
	CLEANUP_FREE char *reverts = xstrdup(p->reverts);
	bool is_shown = app_top(a)->state == p;

	if (error && !*id) {
		refuse(p, error->msg);
		return;
	}
	p->draft.keep = false;
	if ((p->draft.is_proposal || *reverts) && is_shown && app_top(a)[-1].class == &page_review)
		app_close(a, app_top(a)[-1].state);
	change_show_proposed(a, p, id, p->from_menu && !error);
	if (is_shown && app_top(a)->class == &page_review)
		snprintf(review_current(a)->reverts, sizeof p->reverts, "%s", reverts);
}

/* Initialize the page and send `proposal`, if any, to the server. Takes ownership of `proposal`. */
static void propose(struct app *a, void *state, const char *title, struct doc *proposal)
{
	struct proposing *p = state;
	struct doc *args;

	p->title = title;
	text_init(&p->text, &a->now, 0);
	if (!proposal)
		return;
	args = doc_new_map();
	doc_set(args, "proposal", proposal);
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
}

static void open_restore(struct app *a, void *state, const struct subject *s)
{
	struct doc *proposal = doc_new_map();
	CLEANUP(strs_finish) struct strs hosts = {0};

	strs_split(&hosts, s->hosts, ' ');
	doc_set_str(proposal, "restore", s->check);
	doc_set_strs(proposal, "hosts", &hosts);
	propose(a, state, "Restore", proposal);
}

static void close_page(void *state)
{
	struct proposing *p = state;

	free(p->refusal);
	doc_free(p->request);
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

const struct page_class page_restore = {
	.name = "restore",
	.contexts = IN_TEXT,
	.size = sizeof(struct proposing),
	.open = open_restore,
	.close = close_page,
	.draw = draw_page,
};

static const struct page_class page_revert = {
	.name = "revert",
	.contexts = IN_TEXT,
	.size = sizeof(struct proposing),
	.close = close_page,
	.draw = draw_page,
};

static const struct page_class page_send = {
	.name = "propose",
	.contexts = IN_TEXT,
	.size = sizeof(struct proposing),
	.close = close_page,
	.draw = draw_page,
};

void change_propose(struct app *a, struct doc *proposal)
{
	struct proposing *p = app_open(a, &page_send, NULL);

	p->from_menu = true;
	propose(a, p, "Propose", proposal);
}

/* Return the selected change or commit, or the change before the selected problem; or NULL. */
static const char *change_to_revert(const struct call *c)
{
	const struct snap_proposal *p = c->proposal;

	if (!p && c->subject.type == SUBJECT_COMMIT)
		return c->subject.name;
	if (!p && c->finding && c->finding->can_revert)
		p = snapshot_change_before(c->app->snap, c->finding);
	return p && p->state == PROPOSAL_COMMITTED ? p->id : NULL;
}

/* Return the change that the review on top would revert, if U has just proposed that; or NULL. */
static const char *being_reverted(struct app *a)
{
	const struct review_page *r = app_top(a)->class == &page_review ? review_current(a) : NULL;

	return r && *r->reverts && !r->changed ? r->reverts : NULL;
}

/* Propose a revert, in place of the one under review if there is one. Takes `proposal`. */
static void send_revert(struct app *a, const struct subject *s, struct doc *proposal)
{
	const char *id = doc_get_str(proposal, "revert", "");
	struct doc *args = doc_new_map();
	struct proposing *p;

	if (being_reverted(a))
		doc_set_str(args, "replaces", review_current(a)->about.proposal);
	p = app_open(a, &page_revert, s);
	propose(a, p, "Revert", NULL);
	if (str_starts(id, "P-"))
		snprintf(p->reverts, sizeof p->reverts, "%s", id);
	doc_set(args, "proposal", proposal);
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
}

static void on_revert_choice(struct app *a, const char *value, const char *typed)
{
	CLEANUP(strs_finish) struct strs names = {0};
	struct doc *proposal;

	if (!being_reverted(a))
		return;
	if (str_starts(value, "only") && !typed) {
		menu_ask(a, "Revert", "Packages or applications:", value, on_revert_choice);
		return;
	}
	doc_set_str(proposal = doc_new_map(), "revert", being_reverted(a));
	strs_split(&names, typed, ' ');
	if (names.n)
		doc_set_strs(proposal, "only", &names);
	if (str_ends(value, "data"))
		doc_set_str(proposal, "data", "old");
	send_revert(a, NULL, proposal);
}

static void revert(const struct call *c)
{
	struct app *a = c->app;
	struct doc *proposal;

	if (being_reverted(a)) {
		menu_begin(a, "Revert instead", on_revert_choice);
		menu_add(a, "o", "only", "some packages or applications", "only");
		menu_add(a, "d", "data", "all, and go back to the old data", "data");
		menu_add(a, "b", "both", "some applications, with their old data", "only data");
		menu_add(a, "a", "all", "the whole change, with today's data", "all");
		return;
	}
	doc_set_str(proposal = doc_new_map(), "revert", change_to_revert(c));
	send_revert(a, &c->subject, proposal);
}

static bool can_revert(const struct call *c)
{
	return app_top(c->app)->class == &page_review ? being_reverted(c->app)
						      : change_to_revert(c);
}

/* A change that no host can undo may still have edits of the ops repo, so the key goes on working.
 */
static const char *revert_hint(const struct call *c)
{
	if (being_reverted(c->app))
		return "choose";
	return c->proposal && c->proposal->hosts.n && !c->proposal->revertible ? NULL : "revert";
}

const struct handler do_revert = {
	.run = revert,
	.offered = can_revert,
	.hint = revert_hint,
	.refusal = "revert: select a committed change, or a problem that followed one",
};

/* ---- editing ---- */

static void open_edit(struct app *a, void *state, const struct subject *s)
{
	(void)s;
	propose(a, state, "Edit", NULL);
}

static const struct page_class page_edit = {
	.name = "edit",
	.contexts = IN_TEXT,
	.size = sizeof(struct proposing),
	.open = open_edit,
	.close = close_page,
	.draw = draw_page,
};

/* True if the proposal waits for an approval, or has ended without a change. */
static bool is_editable(const struct snap_proposal *p)
{
	return p && !p->question &&
	       (p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED ||
		       p->state == PROPOSAL_EXPIRED || p->state == PROPOSAL_REJECTED ||
		       p->state == PROPOSAL_ROLLED_BACK);
}

/* The document or proposal that is selected or shown, if it can be edited; otherwise NULL. */
static const struct subject *editable_subject(struct app *a)
{
	const struct subject *s = app_list(a) ? app_subject(a) : &app_top(a)->about;

	if (s->proposal && !s->check && is_editable(snapshot_proposal(a->snap, s->proposal)))
		return s;
	return subject_table[s->type].document ? s : NULL;
}

/* Read a proposal as the operator's own. `origin` begins its reason, as in "Edited from". */
static int read_proposal(
	struct doc **out, struct app *a, const char *id, const char *origin, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	CLEANUP(doc_freep) struct doc *source = NULL;
	CLEANUP_FREE char *reason = NULL;

	if (reader_proposal(a->reader, id, &row, e))
		return -1;
	if (str_empty(row.source))
		return err_set(e, ERR_MISSING, "the text of %s is no longer stored", id);
	/* An outdated proposal contains whole files, and would overwrite newer changes. */
	if (!row.shown && row.p.note && row.p.state == PROPOSAL_PROPOSED)
		return err_set(e, ERR_CONFLICT, "%s cannot be reviewed: %s", id, row.p.note);
	if (json_read(&source, row.source, strlen(row.source), id, e) ||
		proposal_editable(out, source, e))
		return -1;
	reason = xasprintf("%s %s, for which %s gave this reason: %s", origin, id, row.p.proposer,
		doc_get_str(source, "reason", ""));
	doc_set_str(*out, "reason", reason);
	return 0;
}

static int read_text(char **text, struct app *a, const struct subject *s, struct err *e)
{
	CLEANUP(doc_freep) struct doc *editable = NULL;
	struct buf yaml = {0};

	if (subject_table[s->type].document)
		return reader_doc(a->reader, subject_table[s->type].document, s->name, text, e);
	if (read_proposal(&editable, a, s->proposal, "Edited from", e))
		return -1;
	buf_addf(&yaml,
		"# If you change this, it becomes a new proposal of yours, in place of %s.\n"
		"# You then review it. Keep the title true. See opsdeck-proposal(5).\n",
		s->proposal);
	yaml_write(&yaml, editable);
	*text = buf_take(&yaml);
	return 0;
}

bool change_can_repeat(const struct snap_proposal *p)
{
	/* A failed update has its own choices in the table of updates. */
	return is_editable(p) && p->state == PROPOSAL_ROLLED_BACK &&
	       !proposer_is_updates(p->proposer);
}

void change_repeat(const struct call *c)
{
	struct doc *proposal;
	struct err e;

	if (read_proposal(&proposal, c->app, c->proposal->id, "Repeats", &e))
		app_error(c->app, "propose: %s", e.msg);
	else
		change_propose(c->app, proposal);
}

/* Create a draft for the editor. If a draft exists but is outdated, fail once as a warning. */
static int read_base(struct app *a, struct draft *d, struct err *e)
{
	const struct subject *s = &app_top(a)->about;
	CLEANUP_FREE char *text = NULL, *path = NULL;

	if (read_text(&text, a, s, e))
		return -1;
	if (!d->base && draft_init(d, s, text, e)) {
		draft_finish(d);
		return -1;
	}
	if (s->type == SUBJECT_RUNBOOK &&
		!reader_doc(a->reader, "runbook-path", s->name, &path, NULL))
		str_set(&d->path, path);
	if (str_eq(text, d->base))
		return 0;
	free(d->base);
	d->base = TAKE(text);
	return err_set(e, ERR_CONFLICT,
		"%s has changed in the meantime; edit again to propose your version anyway",
		d->path);
}

static void run_editor(struct app *a, struct proposing *p)
{
	CLEANUP(doc_freep) struct doc *proposal = NULL;
	CLEANUP(strs_finish) struct strs argv = {0};
	struct err e;
	int status;

	if (!p->draft.base && read_base(a, &p->draft, &e)) {
		refuse(p, e.msg);
		return;
	}
	draft_editor(&argv, &p->draft);
	status = app_run(a, "edit", &argv, 1);
	if (draft_proposal(&proposal, &p->draft, &e) == 0 && !proposal) {
		if (status >= 0)
			app_info(a, "%s is unchanged", p->draft.path);
		app_back(a);
	} else if (!proposal || status || read_base(a, &p->draft, &e)) {
		refuse(p, status ? "The editor failed" : e.msg);
	} else {
		free(TAKE(p->refusal));
		app_request(a, REQUEST_PROPOSE, TAKE(proposal), NULL, on_answer);
	}
}

/* Edit the finding's reference or, if the reference has several files, list the files. */
static void open_reference(struct app *a, const struct finding *f)
{
	struct subject list = {.list = &rows_references, .host = f->host, .check = f->check};
	struct rows_input in = app_rows_input(a, &list);
	CLEANUP(strs_finish) struct strs names = {0};

	rows_documents(&names, SUBJECT_REFERENCE, &in);
	if (names.n == 1)
		app_open(a, &page_edit,
			&(struct subject){.type = SUBJECT_REFERENCE, .name = names.v[0]});
	else if (names.n)
		app_open(a, &page_list, &list);
	else
		app_error(a, "edit: %s on %s has no reference", f->check, f->host);
}

void change_edit(const struct call *c)
{
	struct app *a = c->app;
	const struct finding *f = c->subject.drift_group ? NULL : c->finding;

	if (!a->reader || (!editable_subject(a) && !f)) {
		app_error(
			a, "edit: select a waiting proposal, a document, or a finding of one host");
		return;
	}
	if (!editable_subject(a))
		open_reference(a, f);
	else if (app_top(a)->class != &page_edit)
		app_open(a, &page_edit, editable_subject(a));
	else if (!((struct proposing *)app_top(a)->state)->refusal)
		return; /* still waiting for the server's answer */
	if (app_top(a)->class == &page_edit)
		run_editor(a, app_top(a)->state);
}

bool change_can_edit(const struct call *c)
{
	return editable_subject(c->app) || (!app_list(c->app) && call_has_drift(c));
}

/* ---- taking snapshots first ---- */

/* Return a snapshot step for each guest among the hosts whose node has no step yet. Caller frees.
 */
static struct doc *snapshot_steps(const struct call *c)
{
	const struct snap_proposal *p = c->proposal;
	struct doc *steps = doc_new_list(), *step;

	for (size_t i = 0; is_editable(p) && i < p->hosts.n; i++) {
		const struct guest *g = guest_confirmed(snapshot_host(c->app->snap, p->hosts.v[i]));

		if (!g || strs_has(&p->hosts, g->node->name))
			continue;
		doc_push(steps, step = doc_new_map());
		guest_aim_step(step, g);
		doc_set_str(step, "do", "snapshot");
	}
	return steps;
}

static void on_tried(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct proposing *p = state;

	(void)result;
	if (error || app_top(a)->state != p)
		refuse(p, error ? error->msg : "You have left this page: try again.");
	else
		app_request(a, REQUEST_PROPOSE, TAKE(p->request), NULL, on_answer);
}

/* Try the new proposal before it replaces the old one, since a node may refuse the snapshot. */
static void snapshot_first(const struct call *c)
{
	CLEANUP_FREE char *text = NULL;
	struct doc *proposal, *steps, *trial;
	struct proposing *p;
	struct err e;

	if (read_text(&text, c->app, &c->subject, &e) ||
		yaml_read(&proposal, text, strlen(text), c->proposal->id, &e)) {
		app_error(c->app, "snapshot: %s", e.msg);
		return;
	}
	steps = snapshot_steps(c);
	for (size_t i = 0; i < doc_len(doc_get(proposal, "steps")); i++)
		doc_push(steps, doc_copy(doc_at(doc_get(proposal, "steps"), i)));
	doc_set(proposal, "steps", steps);
	doc_set(trial = doc_new_map(), "proposal", proposal);
	doc_set_str(trial, "replaces", c->proposal->id);
	propose(c->app, p = app_open(c->app, &page_send, NULL), "Snapshot first", NULL);
	p->from_menu = review_current(c->app) && review_current(c->app)->tentative;
	p->draft.is_proposal = true;
	p->request = doc_copy(trial);
	doc_set_bool(trial, "try", true);
	app_request(c->app, REQUEST_PROPOSE, trial, NULL, on_tried);
}

static bool can_snapshot_first(const struct call *c)
{
	CLEANUP(doc_freep) struct doc *steps = snapshot_steps(c);

	return doc_len(steps);
}

const struct handler do_snapshot_first = {
	.run = snapshot_first,
	.offered = can_snapshot_first,
	.refusal = "snapshot: this needs a waiting change of a confirmed guest, without steps on "
		   "its node",
};
