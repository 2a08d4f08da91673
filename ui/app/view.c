#include "config.h"

#include "ui/app/view.h"

#include <stdio.h>
#include <stdlib.h>

#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/list/columns.h"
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
	if (changed && *text && app_list(a) && f == &app_list(a)->filter)
		list_to_match(app_list(a));
	return true;
}

/* Sort the list by a column. The current column, or NULL, reverses the order. */
static void sort_by(struct app *a, const char *column, const char *typed)
{
	struct list *l = app_list(a);

	(void)typed;
	if (!l)
		return;
	l->order.reverse =
		(!column || (*column && str_eq(column, l->order.column))) && !l->order.reverse;
	if (column)
		snprintf(l->order.column, sizeof l->order.column, "%s", column);
	if (!l->at) { /* a cursor on the first row stays there after sorting */
		free(l->selected);
		l->selected = NULL;
	}
	marks_end_range(&l->marks);
	refresh_top(a);
}

static void sort(const struct call *c)
{
	struct list_columns all;

	if (!app_list(c->app) || c->action == DO_SORT_REVERSE) {
		sort_by(c->app, NULL, NULL);
		return;
	}
	list_columns(&all, app_list(c->app), true);
	menu_begin(c->app, "Sort by", sort_by);
	for (size_t i = 0; i < all.n; i++)
		if (all.v[i].field != ROW_STATE || !app_list(c->app)->table.view)
			menu_add(c->app, "", all.v[i].name,
				all.v[i].declared ? all.v[i].declared->help : NULL, all.v[i].name);
	menu_add(c->app, "", "original order", NULL, "");
}

static bool shows_table(const struct call *c)
{
	const struct list *l = app_list(c->app);

	return l && l->wide && l->table.view;
}

const struct handler do_sort = {.run = sort, .offered = shows_table};

/* ---- moving ---- */

static void move_cursor(const struct call *c)
{
	int step = c->action == DO_UP || c->action == DO_PAGE_UP ? -1 : 1;
	bool whole_page = c->action != DO_UP && c->action != DO_DOWN;
	struct text *t = app_top(c->app)->text;
	struct list *l = app_list(c->app);

	if (l)
		list_move(l, whole_page && l->height > 1 ? step * (l->height - 1) : step);
	else if (t)
		text_scroll(t, whole_page ? step * text_page(t) : step);
	app_extend_range(c->app);
}

static void jump_to_end(const struct call *c)
{
	struct text *t = app_top(c->app)->text;

	if (app_list(c->app))
		list_to(app_list(c->app), c->action == DO_BOTTOM);
	else if (t)
		text_scroll(t, (c->action == DO_BOTTOM ? 1 : -1) * (long)t->line_count);
	app_extend_range(c->app);
}

static void pan(const struct call *c)
{
	if (app_top(c->app)->text)
		text_pan(app_top(c->app)->text, c->action == DO_RIGHT);
}

/* Go to the next match, or without a search to the next change or heading. */
static void go_to_next_match(const struct call *c)
{
	struct open_page *top = app_top(c->app);
	int step = c->action == DO_NEXT ? 1 : -1;

	search(c->app, step);
	if (!top->search.text && top->text)
		text_scroll_to_mark(top->text, step);
}

const struct handler do_move = {.run = move_cursor};
const struct handler do_jump = {.run = jump_to_end};
const struct handler do_pan = {.run = pan};
const struct handler do_next = {.run = go_to_next_match};

/* ---- leaving ---- */

bool app_clear_view(struct app *a)
{
	if (!app_has_marks(a))
		return app_filter(a) && app_filter(a)->text && app_set_filter(a, "");
	app_unmark(a);
	return true;
}

static bool is_home(const struct call *c)
{
	return c->app->page_count == 1;
}

static bool has_way_back(const struct call *c)
{
	return !is_home(c);
}

static void go_back(const struct call *c)
{
	if (!app_clear_view(c->app))
		app_back(c->app);
}

static void close_view(const struct call *c)
{
	c->app->quit |= is_home(c);
	app_back(c->app);
}

static void quit(const struct call *c)
{
	c->app->quit = true;
}

const struct handler do_back = {.run = go_back, .offered = has_way_back};
const struct handler do_close = {.run = close_view, .offered = is_home};
const struct handler do_quit = {.run = quit};
