/* Send the short proposal that puts a drift back. The review replaces this page, which stays only
 * to show why the server refused. */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "ui/app.h"
#include "ui/text.h"

struct put_back {
	char *refusal;
	struct text text;
};

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct put_back *p = state;

	if (error) {
		p->refusal = xstrdup(error->msg);
		return;
	}
	while (app_top(a)->state != p)
		app_back(a);
	app_back(a);
	app_open(a, &page_review, &(struct subject){.proposal = doc_get_str(result, "id", "")});
}

static void *open_put_back(struct app *a, const struct subject *s)
{
	struct put_back *p = xcalloc(1, sizeof *p);
	struct doc *args = doc_new_map(), *proposal = doc_new_map();
	struct strs hosts = {0};

	if (s->alike)
		rows_same_drift(&hosts, a->snap, snapshot_finding(a->snap, s->host, s->check));
	else
		strs_add(&hosts, s->host);
	doc_set_str(proposal, "put_back", s->check);
	doc_set_strs(proposal, "hosts", &hosts);
	doc_set(args, "proposal", proposal);
	strs_finish(&hosts);
	text_init(&p->text, &a->now, 0);
	app_top(a)->state = p; /* an error may come at once */
	app_request(a, REQUEST_PROPOSE, args, NULL, on_answer);
	return p;
}

static void close_put_back(void *state)
{
	struct put_back *p = state;

	free(p->refusal);
	text_finish(&p->text);
	free(p);
}

static void draw_put_back(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct put_back *p = state;

	(void)a;
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	text_add(&p->text, AS_TEXT, " ");
	p->text.indent = 1;
	text_words(
		&p->text, p->refusal ? AS_TEXT : AS_DIM, p->refusal ? p->refusal : "proposing ...");
	text_draw_framed(&p->text, d, at,
		&(struct frame){.title = "Put back",
			.right = p->refusal ? "not proposed" : "",
			.focus = true});
}

static bool act(struct app *a, void *state, enum action_id action)
{
	(void)a;
	return text_act(&((struct put_back *)state)->text, action);
}

const struct page_class page_put_back = {
	.name = "put back",
	.contexts = IN_TEXT,
	.open = open_put_back,
	.close = close_put_back,
	.draw = draw_put_back,
	.act = act,
};
