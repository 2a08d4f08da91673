/* Send a short proposal: put a drift back, or undo a change. The review replaces this page, which
 * stays only to show why the server refused. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "ui/app.h"
#include "ui/text.h"

struct proposing {
	const char *title;
	char *refusal;
	struct text text;
};

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct proposing *p = state;

	if (error) {
		p->refusal = xstrdup(error->msg);
		return;
	}
	while (app_top(a)->state != p)
		app_back(a);
	app_back(a);
	app_unmark(a);
	app_open(a, &page_review, &(struct subject){.proposal = doc_get_str(result, "id", "")});
}

/* Takes `proposal`. */
static void *propose(struct app *a, const char *title, struct doc *proposal)
{
	struct proposing *p = xcalloc(1, sizeof *p);
	struct doc *args = doc_new_map();

	p->title = title;
	doc_set(args, "proposal", proposal);
	text_init(&p->text, &a->now, 0);
	app_top(a)->state = p; /* an error may come at once */
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
	return p;
}

static void *open_put_back(struct app *a, const struct subject *s)
{
	struct doc *proposal = doc_new_map();
	struct strs hosts = {0};

	strs_split(&hosts, s->hosts, ' ');
	doc_set_str(proposal, "put_back", s->check);
	doc_set_strs(proposal, "hosts", &hosts);
	strs_finish(&hosts);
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
	struct proposing *p = state;

	free(p->refusal);
	text_finish(&p->text);
	free(p);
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
