#include "config.h"

#include "ui/app/trail.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "ui/app/view.h"
#include "base/strs.h"

#define TRAIL_MAX 64

/* An entry in the back/forward history, with the data needed to reopen the page. */
struct trail_stop {
	const struct page_class *class;
	struct subject about;
	int64_t serial, parent;
	char *filter, *selected; /* the list's filter and selected row's key; or NULL */
	struct order order;
};

struct trail {
	struct trail_stop stops[TRAIL_MAX];
	size_t count, at;
};

static void stop_finish(struct trail_stop *s)
{
	subject_finish(&s->about);
	free(s->filter);
	free(s->selected);
}

struct trail *trail_new(void)
{
	return xcalloc(1, sizeof(struct trail));
}

void trail_free(struct trail *t)
{
	while (t->count)
		stop_finish(&t->stops[--t->count]);
	free(t);
}

static void add_stop(struct app *a, const struct open_page *top)
{
	struct trail *t = a->trail;

	while (t->count > t->at + 1)
		stop_finish(&t->stops[--t->count]);
	if (t->count == TRAIL_MAX) {
		stop_finish(&t->stops[0]);
		memmove(t->stops, t->stops + 1, --t->count * sizeof *t->stops);
	}
	t->at = t->count++;
	t->stops[t->at] = (struct trail_stop){.class = top->class,
		.serial = top->serial,
		.parent = a->page_count > 1 ? top[-1].serial : 0};
	subject_copy(&t->stops[t->at].about, &top->about);
}

void trail_note(struct app *a)
{
	struct trail *t = a->trail;
	const struct open_page *top = app_top(a);
	const struct list *l = app_list(a);
	struct trail_stop *s;

	if (!top->class->can_reopen)
		return;
	if (t->stops[t->at].serial != top->serial)
		add_stop(a, top);
	if (!l)
		return;
	s = &t->stops[t->at];
	str_set(&s->filter, l->filter.text);
	str_set(&s->selected, l->selected);
	s->order = l->order;
}

static void reopen(struct app *a, const struct trail_stop *s)
{
	struct trail *t = a->trail;
	int64_t old = s->serial;
	struct list *l;

	app_open(a, s->class, &s->about);
	for (size_t i = 0; i < t->count; i++) {
		if (t->stops[i].serial == old)
			t->stops[i].serial = app_top(a)->serial;
		if (t->stops[i].parent == old)
			t->stops[i].parent = app_top(a)->serial;
	}
	l = app_list(a);
	if (!l)
		return;
	app_set_filter(a, s->filter ? s->filter : "");
	str_set(&l->selected, s->selected);
	l->order = s->order;
	l->chosen = true;
	s->class->refresh(a, app_top(a)->state);
}

static void travel(const struct call *c)
{
	struct app *a = c->app;
	struct trail *t = a->trail;
	bool later = c->action == DO_LATER;
	size_t to = later ? t->at + 1 : t->at - app_top(a)->class->can_reopen;
	const struct trail_stop *s;

	if (to >= t->count) {
		app_info(a, "there is no %s view", later ? "later" : "earlier");
		return;
	}
	t->at = to;
	s = &t->stops[to];
	while (a->page_count > 1 && app_top(a)->serial != s->serial &&
		app_top(a)->serial != s->parent)
		app_back(a);
	if (app_top(a)->serial != s->serial)
		reopen(a, s);
}

const struct handler do_travel = {.run = travel};
