/* The logs behind a finding, which the server fetches from the host (sweep/logs.c). */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "codec/doc.h"
#include "ui/app/connection.h"
#include "ui/widget/text.h"

struct logs_page {
	struct subject about;
	char *title;
	struct doc *parts; /* NULL until the answer comes */
	char *error;
	struct text text;
	bool waiting;
	bool changed; /* build the text again, and show its end */
};

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct logs_page *l = state;

	(void)a;
	doc_free(l->parts);
	free(l->error);
	l->parts = error ? NULL : doc_copy(doc_get(result, "parts"));
	l->error = error ? xstrdup(error->msg) : NULL;
	l->waiting = false;
	l->changed = true;
}

static void ask(struct app *a, struct logs_page *l)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "host", l->about.host);
	doc_set_str(args, "check", l->about.check);
	if (l->about.item)
		doc_set_str(args, "item", l->about.item);
	l->waiting = true;
	app_request(a, REQUEST_LOGS, args, NULL, on_answer);
}

static void open_page(struct app *a, void *state, const struct subject *s)
{
	struct logs_page *l = state;

	l->about = *s;
	l->title = xasprintf("Logs of %s on %s", s->item ? s->item : s->check, s->host);
	text_init(&l->text, &a->now, 0);
	ask(a, l);
}

static void close_page(void *state)
{
	struct logs_page *l = state;

	free(l->title);
	doc_free(l->parts);
	free(l->error);
	text_finish(&l->text);
}

static void add_part(struct text *t, const struct doc *part)
{
	const struct doc *lines = doc_get(part, "lines");
	long long omitted = doc_get_int(part, "omitted", 0);

	text_last(t)->mark = true;
	text_addf(t, AS_DIM, " $ %s\n", doc_get_str(part, "command", ""));
	if (omitted)
		text_addf(t, AS_DIM, " earlier lines left out: %lld\n", omitted);
	for (size_t i = 0; i < doc_len(lines); i++)
		text_addf(t, AS_TEXT, " %s\n", doc_str(doc_at(lines, i)));
	if (doc_get(part, "problem"))
		text_column(t, 1, AS_WARN, doc_get_str(part, "problem", ""));
}

static void build(struct logs_page *l, int wrap)
{
	struct text *t = &l->text;

	text_clear(t);
	t->wrap = wrap;
	for (size_t i = 0; i < doc_len(l->parts); i++) {
		if (i)
			text_break(t);
		t->indent = 3;
		add_part(t, doc_at(l->parts, i));
	}
	if (l->error)
		text_column(t, 1, AS_WARN, l->error);
	else if (l->parts && !doc_len(l->parts))
		text_column(t, 1, AS_DIM, "The logs that this check reads have no lines about it.");
	if (l->changed)
		t->top = t->line_count;
	l->changed = false;
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct logs_page *l = state;

	(void)a;
	if (l->changed || l->text.wrap != text_wrap_in(at))
		build(l, text_wrap_in(at));
	text_draw_framed(&l->text, d, at,
		&(struct frame){.title = l->title,
			.right = l->waiting ? "asking the host ..." : NULL,
			.focus = true});
}

static void ask_again(const struct call *c)
{
	struct logs_page *l = c->state;

	if (!l->waiting)
		ask(c->app, l);
}

static const struct page_action actions[] = {
	{DO_LOGS, ask_again, NULL},
	{0},
};

static const struct page_class page_logs = {
	.name = "logs",
	.contexts = IN_TEXT | IN_FINDING,
	.actions = actions,
	.acts_on_subject = true,
	.size = sizeof(struct logs_page),
	.open = open_page,
	.close = close_page,
	.draw = draw_page,
};

static void open_logs(const struct call *c)
{
	app_open(c->app, &page_logs, &c->narrowed);
}

static bool has_logs(const struct call *c)
{
	const struct snap_check *check =
		c->finding ? snapshot_check(c->app->snap, c->finding->check) : NULL;

	return check && check->has_logs;
}

const struct handler do_logs = {.run = open_logs, .offered = has_logs};
