/* The page with a finding's logs, which the server fetches. The page polls for new lines. */
#include "config.h"

#include <stdlib.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "ui/app/connection.h"
#include "ui/widget/text.h"

/* Polling ends after ten minutes, because each request runs sudo on the host. */
#define FOLLOW_EVERY_MS 5000
#define FOLLOW_TIMES 120

struct logs_page {
	struct app *app;
	struct loop_timer *timer;
	int times_left;
	struct subject about;
	char *title;
	struct doc *parts; /* the logs; NULL until the server has sent them */
	char *error;
	struct text text;
	bool waiting;
	bool changed; /* true if the displayed log text must be rebuilt */
};

static void on_timer(void *arg);

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct logs_page *l = state;

	if (error)
		l->times_left = 0;
	if (l->times_left)
		l->timer = loop_timer_add(a->loop, FOLLOW_EVERY_MS, on_timer, l);
	doc_free(l->parts);
	free(l->error);
	l->parts = error ? NULL : doc_copy(doc_get(result, "parts"));
	l->error = error ? xstrdup(error->msg) : NULL;
	l->waiting = false;
	l->changed = true;
}

static void request_logs(struct app *a, struct logs_page *l)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "host", l->about.host);
	doc_set_str(args, "check", l->about.check);
	if (l->about.item)
		doc_set_str(args, "item", l->about.item);
	l->waiting = true;
	app_request_for(a, l, REQUEST_LOGS, args, NULL, on_answer);
}

static void on_timer(void *arg)
{
	struct logs_page *l = arg;
	struct app *a = l->app;

	l->times_left--;
	l->timer = NULL;
	if (app_top(a)->state == l && !a->paused_ms)
		request_logs(a, l);
	else if (l->times_left)
		l->timer = loop_timer_add(a->loop, FOLLOW_EVERY_MS, on_timer, l);
}

static void open_page(struct app *a, void *state, const struct subject *s)
{
	struct logs_page *l = state;

	l->app = a;
	l->times_left = FOLLOW_TIMES;
	l->about = *s;
	l->title = xasprintf("Logs of %s on %s", s->item ? s->item : s->check, s->host);
	text_init(&l->text, &a->now, 0);
	request_logs(a, l);
}

static void close_page(void *state)
{
	struct logs_page *l = state;

	loop_timer_del(l->timer);
	free(l->title);
	doc_free(l->parts);
	free(l->error);
	text_finish(&l->text);
}

static void add_line(struct text *t, const char *line)
{
	text_add(t, AS_TEXT, " ");
	t->indent = 3;
	text_words(t, AS_TEXT, line ? line : "");
	text_break(t);
}

static void add_part(struct text *t, const struct doc *part)
{
	const struct doc *lines = doc_get(part, "lines");
	long long omitted = doc_get_int(part, "omitted", 0);

	text_last(t)->mark = true;
	text_add(t, AS_HEAD, "──");
	text_column(t, 3, AS_HEAD, doc_get_str(part, "name", ""));
	if (omitted)
		text_addf(t, AS_DIM, " earlier lines left out: %lld\n", omitted);
	for (size_t i = 0; i < doc_len(lines); i++)
		add_line(t, doc_str(doc_at(lines, i)));
	if (doc_get(part, "problem"))
		text_column(t, 1, AS_WARN, doc_get_str(part, "problem", ""));
}

static void build_text(struct logs_page *l, int wrap)
{
	struct text *t = &l->text;
	bool at_end = t->top + (size_t)t->height >= t->line_count;

	text_clear(t);
	t->wrap = wrap;
	for (size_t i = 0; i < doc_len(l->parts); i++) {
		if (i)
			text_break(t);
		add_part(t, doc_at(l->parts, i));
	}
	if (l->error)
		text_column(t, 1, AS_WARN, l->error);
	if (at_end)
		t->top = t->line_count;
	l->changed = false;
}

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct logs_page *l = state;

	(void)a;
	if (l->changed || l->text.wrap != text_wrap_in(at))
		build_text(l, text_wrap_in(at));
	text_draw_framed(&l->text, d, at,
		&(struct frame){.title = l->title,
			.right = l->waiting && !l->parts ? "asking the host ..."
				 : l->times_left	 ? "following"
							 : "not following",
			.focus = true});
}

static void resume_following(const struct call *c)
{
	struct logs_page *l = c->state;

	l->times_left = FOLLOW_TIMES;
	loop_timer_del(TAKE(l->timer));
	if (!l->waiting)
		request_logs(c->app, l);
}

static const char *hint(void *state, enum action_id action, const char *usual)
{
	if (action != DO_LOGS)
		return usual;
	return ((struct logs_page *)state)->times_left ? NULL : "follow";
}

static const struct page_action actions[] = {
	{DO_LOGS, resume_following, NULL},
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
	.hint = hint,
};

static void open_logs(const struct call *c)
{
	if (c->narrowed.host && c->narrowed.check)
		app_open(c->app, &page_logs, &c->narrowed);
	else
		app_error(c->app, "logs: select a unit, a container or another finding first");
}

static bool has_logs(const struct call *c)
{
	const struct snap_check *check =
		c->finding ? snapshot_check(c->app->snap, c->finding->check) : NULL;

	return check && check->has_logs;
}

const struct handler do_logs = {.run = open_logs, .offered = has_logs};
