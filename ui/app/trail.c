/* Back and forward through the views that were visited. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "ui/app/app.h"

/* Opening one of these again changes nothing. Others propose, ask or apply when they open. */
static bool is_view(const struct page_class *class)
{
	static const struct page_class *const views[] = {&page_home, &page_list, &page_alike,
		&page_finding, &page_diff, &page_doc, &page_runbook, &page_raw, &page_commit,
		&page_review, &page_incoming};

	for (size_t i = 0; i < sizeof views / sizeof *views; i++)
		if (views[i] == class)
			return true;
	return false;
}

static void add_stop(struct app *a, const struct open_page *top)
{
	while (a->trail_count > a->trail_at + 1)
		stop_finish(&a->trail[--a->trail_count]);
	if (a->trail_count == TRAIL_MAX) {
		stop_finish(&a->trail[0]);
		memmove(a->trail, a->trail + 1, --a->trail_count * sizeof *a->trail);
	}
	a->trail_at = a->trail_count++;
	a->trail[a->trail_at] = (struct stop){.class = top->class,
		.serial = top->serial,
		.parent = a->page_count > 1 ? top[-1].serial : 0};
	subject_copy(&a->trail[a->trail_at].about, &top->about);
}

void app_note_view(struct app *a)
{
	const struct open_page *top = app_top(a);
	const struct list *l = app_list(a);
	struct stop *s;

	if (!is_view(top->class))
		return;
	if (a->trail[a->trail_at].serial != top->serial)
		add_stop(a, top);
	if (!l)
		return;
	s = &a->trail[a->trail_at];
	free(s->filter);
	free(s->selected);
	s->filter = xstrdup(l->filter.text);
	s->selected = xstrdup(l->selected);
	s->order = l->order;
}

static void reopen(struct app *a, const struct stop *s)
{
	int64_t old = s->serial;
	struct list *l;

	app_open(a, s->class, &s->about);
	for (size_t i = 0; i < a->trail_count; i++) {
		if (a->trail[i].serial == old)
			a->trail[i].serial = app_top(a)->serial;
		if (a->trail[i].parent == old)
			a->trail[i].parent = app_top(a)->serial;
	}
	l = app_list(a);
	if (!l)
		return;
	app_set_filter(a, s->filter ? s->filter : "");
	free(l->selected);
	l->selected = xstrdup(s->selected);
	l->order = s->order;
	l->chosen = true;
	s->class->refresh(a, app_top(a)->state);
}

void app_travel(struct app *a, bool later)
{
	size_t to = later ? a->trail_at + 1 : a->trail_at - is_view(app_top(a)->class);
	const struct stop *s;

	if (to >= a->trail_count) {
		app_info(a, "there is no %s view", later ? "later" : "earlier");
		return;
	}
	a->trail_at = to;
	s = &a->trail[to];
	while (a->page_count > 1 && app_top(a)->serial != s->serial &&
		app_top(a)->serial != s->parent)
		app_back(a);
	if (app_top(a)->serial != s->serial)
		reopen(a, s);
}
