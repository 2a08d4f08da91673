#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "ui/app/view.h"
#include "ui/app/watch.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"

#define PANES 6
#define FRAME 2	     /* rows */
#define BESIDE_W 110 /* minimum room for Fleet beside the other panes */
#define BESIDE_H 24
#define WIDE 160 /* columns from which details are shown beside the panes */

static const struct rows_source *const sources[PANES] = {
	&rows_fleet, &rows_drift, &rows_quorum, &rows_backups, &rows_containers, &rows_proposals};

struct home {
	struct list panes[PANES];
	size_t focus;
	bool zoom;
	struct text detail;
};

static void refresh(struct app *a, void *state)
{
	struct home *h = state;
	struct rows_input in = app_rows_input(a, NULL);

	for (size_t i = 0; i < PANES; i++)
		rows_fill(&h->panes[i], sources[i], &in);
}

static void open_home(struct app *a, void *state, const struct subject *subject)
{
	struct home *h = state;

	(void)subject;
	text_init(&h->detail, &a->now, 0);
	refresh(a, h);
}

static void close_home(void *state)
{
	struct home *h = state;

	for (size_t i = 0; i < PANES; i++)
		list_finish(&h->panes[i]);
	text_finish(&h->detail);
}

static void draw_pane(struct home *h, struct draw *d, size_t i, struct rect at)
{
	struct list *l = &h->panes[i];
	char title[32];
	struct frame f = {.title = title, .focus = i == h->focus, .bad = l->crit};

	snprintf(title, sizeof title, "%zu %s", i + 1, sources[i]->title);
	list_draw(l, d, list_frame(l, d->c, at, f), f.focus);
}

/* The height that the panes from `first` to before `end` need for all rows, or the urgent ones. */
static int wanted(const struct home *h, size_t first, size_t end, bool all)
{
	size_t sum = 0;

	for (size_t i = first; i < end; i++) {
		size_t rows = all ? h->panes[i].row_count : h->panes[i].urgent;

		sum += FRAME + (rows ? rows : 1);
	}
	return (int)sum;
}

/*
 * Stack panes. Share out screen rows in turn: first for urgent entries, then for the others, then
 * as padding.
 */
static void draw_column(struct home *h, struct draw *d, size_t first, size_t end, struct rect at)
{
	int heights[PANES] = {0}, left = at.h;

	for (int round = 0; left > 0;) {
		int before = left;

		for (size_t i = first; i < end && left > 0; i++) {
			if (round > 1 || heights[i] < wanted(h, i, i + 1, round == 1)) {
				heights[i]++;
				left--;
			}
		}
		round += left == before;
	}
	for (size_t i = first; i < end; i++) {
		at.h = heights[i];
		draw_pane(h, d, i, at);
		at.y += at.h;
	}
}

static int larger(int a, int b)
{
	return a > b ? a : b;
}

/* Fleet has the whole width, and at least two fifths of the height if it needs them. */
static void draw_fleet_above(struct home *h, struct draw *d, struct rect at)
{
	const size_t split = 3;
	int others = larger(wanted(h, 1, split, true), wanted(h, split, PANES, true));
	int fleet = larger(at.h * 2 / 5, at.h - others);
	struct rect below =
		rect_cut_bottom(&at, larger(at.h - fleet, at.h - wanted(h, 0, 1, true)));

	draw_pane(h, d, 0, at);
	draw_column(h, d, split, PANES, rect_cut_right(&below, below.w / 2));
	draw_column(h, d, 1, split, below);
}

static void draw_home(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct home *h = state;

	for (size_t i = 0; i < PANES; i++) /* a hidden pane takes no click */
		h->panes[i].area = (struct rect){0};
	if (d->c->w >= WIDE)
		detail_draw(
			a, &h->detail, d, rect_cut_right(&at, at.w * 2 / 5), &h->panes[h->focus]);
	if (h->zoom || d->c->w < 80 || d->c->h < 24 || at.h < 16) {
		draw_pane(h, d, h->focus, at);
	} else if (at.w >= BESIDE_W && at.h >= BESIDE_H) {
		draw_column(h, d, 1, PANES, rect_cut_right(&at, at.w * 9 / 20));
		draw_pane(h, d, 0, at);
	} else {
		draw_fleet_above(h, d, at);
	}
}

static void cycle_pane(const struct call *c)
{
	struct home *h = c->state;

	h->focus = (h->focus + (c->action == DO_NEXT_PANE ? 1 : PANES - 1)) % PANES;
}

static void go_to_pane(const struct call *c)
{
	struct home *h = c->state;

	h->focus = (size_t)(c->action - DO_PANE_1);
}

static void zoom(const struct call *c)
{
	struct home *h = c->state;

	h->zoom = !h->zoom;
}

static void back(const struct call *c)
{
	struct home *h = c->state;

	if (!app_clear_view(c->app))
		h->zoom = false;
}

static const struct page_action actions[] = {
	{DO_NEXT_PANE, cycle_pane, NULL},
	{DO_PREVIOUS_PANE, cycle_pane, NULL},
	{DO_PANE_1, go_to_pane, NULL},
	{DO_PANE_2, go_to_pane, NULL},
	{DO_PANE_3, go_to_pane, NULL},
	{DO_PANE_4, go_to_pane, NULL},
	{DO_PANE_5, go_to_pane, NULL},
	{DO_PANE_6, go_to_pane, NULL},
	{DO_ZOOM, zoom, NULL},
	{DO_BACK, back, NULL},
	{0},
};

static struct list *focused(void *state)
{
	struct home *h = state;

	return &h->panes[h->focus];
}

static void focus_at(void *state, int x, int y)
{
	struct home *h = state;

	for (size_t i = 0; i < PANES; i++)
		if (rect_has(h->panes[i].area, x, y))
			h->focus = i;
}

static void status(struct app *a, void *state, struct buf *out)
{
	(void)state;
	if (!a->reader)
		buf_adds(out, watch_problem(a));
}

const struct page_class page_home = {
	.name = "home",
	.contexts = IN_HOME | IN_LIST,
	.actions = actions,
	.can_reopen = true,
	.size = sizeof(struct home),
	.open = open_home,
	.close = close_home,
	.draw = draw_home,
	.refresh = refresh,
	.list = focused,
	.focus = focus_at,
	.status = status,
};
