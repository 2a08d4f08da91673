#include "config.h"

#include "ui/page/rights.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "ui/widget/text.h"

void rights_request(
	struct rights *r, struct app *a, void *state, const char *host, app_answer_fn *answer)
{
	struct doc *args;

	if (!a->server.connected)
		r->asked_for = 0;
	if (!a->server.connected || r->asked_for == a->snap->fleet_seq + 1 ||
		app_top(a)->state != state)
		return;
	r->asked_for = a->snap->fleet_seq + 1;
	args = doc_new_map();
	doc_set_str(args, "host", host);
	app_request(a, REQUEST_RIGHTS, args, NULL, answer);
}

void rights_take(struct rights *r, const struct doc *result, const struct err *error)
{
	rights_finish(r);
	r->answer = error ? NULL : doc_copy(result);
	r->error = error ? xstrdup(error->msg) : NULL;
}

void rights_finish(struct rights *r)
{
	doc_free(r->answer);
	free(r->error);
}

struct rights_page {
	const char *host;
	struct rights rights;
	struct text text;
};

static void open_rights(struct app *a, void *state, const struct subject *subject)
{
	struct rights_page *p = state;

	p->host = subject->host;
	text_init(&p->text, &a->now, 0);
}

static void close_rights(void *state)
{
	struct rights_page *p = state;

	rights_finish(&p->rights);
	text_finish(&p->text);
}

static void on_rights(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	(void)a;
	rights_take(&((struct rights_page *)state)->rights, result, error);
}

static void add_sections(struct text *t, const struct doc *sections)
{
	for (size_t i = 0; i < doc_len(sections); i++) {
		const struct doc *lines = doc_get(doc_at(sections, i), "lines");

		if (i)
			text_break(t);
		text_column(t, 1, AS_HEADING, doc_get_str(doc_at(sections, i), "title", ""));
		for (size_t k = 0; k < doc_len(lines); k++)
			text_column(t, 3, AS_TEXT, doc_str(doc_at(lines, k)));
	}
}

static void draw_rights(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct rights_page *p = state;
	char title[160];

	rights_request(&p->rights, a, p, p->host, on_rights);
	text_clear(&p->text);
	p->text.wrap = text_wrap_in(at);
	add_sections(&p->text, doc_get(p->rights.answer, "sections"));
	if (!p->rights.answer)
		text_column(&p->text, 1, AS_DIM,
			p->rights.error ? p->rights.error : "waiting for the server ...");
	snprintf(title, sizeof title, "What the agent may do on %s", p->host);
	text_draw_framed(&p->text, d, at, &(struct frame){.title = title, .focus = true});
}

static const struct page_class page_rights = {
	.name = "rights",
	.contexts = IN_TEXT,
	.can_reopen = true,
	.size = sizeof(struct rights_page),
	.open = open_rights,
	.close = close_rights,
	.draw = draw_rights,
};

void rights_open(struct app *a, const char *host)
{
	if (host)
		app_open(a, &page_rights, &(struct subject){.host = host});
	else
		app_error(a, "select a host or a finding first");
}
