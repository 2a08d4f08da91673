/* Filtering and sorting the list on top, and searching in the text on top. */
#include "config.h"

#include <stdlib.h>

#include "ui/app/app.h"
#include "ui/widget/text.h"

struct filter *app_filter(struct app *a)
{
	struct open_page *top = app_top(a);

	if (top->class->filter)
		return top->class->filter(top->state);
	if (top->class->list)
		return &app_list(a)->filter;
	return top->class->contexts & IN_TEXT ? &top->search : NULL;
}

static void refresh_top(struct app *a)
{
	if (app_top(a)->class->refresh)
		app_top(a)->class->refresh(a, app_top(a)->state);
}

static void search(struct app *a, int step)
{
	struct open_page *top = app_top(a);
	size_t nth = 0, count = top->text ? text_search(top->text, &top->search, step, &nth) : 0;

	if (count)
		app_info(a, "/%s: match %zu of %zu", top->search.text, nth, count);
	else if (top->search.text)
		app_error(a, "/%s: not found", top->search.text);
}

bool app_set_filter(struct app *a, const char *text)
{
	struct filter *f = app_filter(a);
	bool changed = f && !str_eq(text, f->text ? f->text : "");
	struct err e;

	app_dirty(a);
	if (changed && filter_set(f, text, &e) < 0) {
		app_error(a, "%s", e.msg);
		return false;
	}
	if (f == &app_top(a)->search)
		search(a, 0);
	else if (changed)
		refresh_top(a);
	return true;
}

static void sort(struct app *a, struct list *l, enum action_id action)
{
	unsigned count = l->figure ? COLUMN_COUNT : COLUMN_LOAD;
	unsigned step = action == DO_SORT_NEXT ? 1 : count - 1;

	if (action == DO_SORT_REVERSE)
		l->order.reverse = !l->order.reverse;
	else
		l->order = (struct order){.column = (l->order.column + step) % count};
	if (!l->at) { /* stay on top, to see what comes first now */
		free(l->selected);
		l->selected = NULL;
	}
	marks_end_range(&l->marks);
	refresh_top(a);
}

bool app_arrange(struct app *a, enum action_id action)
{
	switch ((int)action) {
	case DO_SORT_NEXT:
	case DO_SORT_PREVIOUS:
	case DO_SORT_REVERSE:
		if (app_list(a))
			sort(a, app_list(a), action);
		return true;
	case DO_NEXT:
	case DO_PREVIOUS:
		search(a, action == DO_NEXT ? 1 : -1);
		return app_top(a)->search.text;
	case DO_BACK:
		return app_filter(a) && app_filter(a)->text && app_set_filter(a, "");
	default:
		return false;
	}
}
