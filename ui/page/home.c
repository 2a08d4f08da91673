#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "ui/app/view.h"
#include "ui/app/watch_store.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"

#define PANES HOME_PANES
#define QUORUM 2
#define GUESTS PANES /* index of the guest list shown below the zoomed Quorum pane */
#define LISTS (PANES + 1)
#define FRAME 2	     /* number of rows that a pane's frame takes */
#define BESIDE_W 110 /* minimum room for the Fleet pane beside the other panes */
#define BESIDE_H 24
#define WIDE 160    /* minimum screen width to show the Fleet pane as a table */
#define DETAIL_H 16 /* height of the detail pane below the narrow panes */

struct home {
	struct list panes[LISTS];
	size_t focus;
	bool zoom;
	struct text detail;
};

static const struct rows_source *source_of(size_t list)
{
	return list == GUESTS ? &rows_guests : rows_sources[list];
}

static bool is_wide(const struct canvas *c)
{
	return c->w >= WIDE && c->h >= BESIDE_H + 4;
}

static bool shows_cluster(const struct home *h)
{
	return h->zoom && (h->focus == QUORUM || h->focus == GUESTS);
}

static bool has_guests(const struct home *h)
{
	return h->panes[GUESTS].table.row_count;
}

static void refresh(struct app *a, void *state)
{
	struct home *h = state;
	struct rows_input in = app_rows_input(a, NULL);

	list_clear(&h->panes[GUESTS]);
	for (size_t i = 0; i < (size_t)PANES + shows_cluster(h); i++) {
		if (h->zoom)
			h->panes[i].wide =
				i == h->focus || i == GUESTS || (i == QUORUM && shows_cluster(h));
		else
			h->panes[i].wide = i == 0 && is_wide(&a->now);
		rows_fill(&h->panes[i], source_of(i), &in);
	}
	if (h->focus == GUESTS && !has_guests(h))
		h->focus = QUORUM;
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

	for (size_t i = 0; i < LISTS; i++)
		list_finish(&h->panes[i]);
	text_finish(&h->detail);
}

static void draw_pane(struct home *h, struct draw *d, size_t i, struct rect at)
{
	struct list *l = &h->panes[i];
	char title[32];
	struct frame f = {.title = title, .focus = i == h->focus, .bad = l->crit};

	snprintf(title, sizeof title, "%zu %s", i + 1, source_of(i)->title);
	if (i == GUESTS)
		f.title = source_of(i)->title;
	list_draw(l, d, list_frame(l, d->c, at, f), f.focus);
	list_draw_more(l, d->c);
}

/* The height that panes [first, end) need to show all rows or, unless `all`, only problems. */
static int wanted_height(const struct home *h, size_t first, size_t end, bool all)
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
			if (round > 1 || heights[i] < wanted_height(h, i, i + 1, round == 1)) {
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

/* Draw the Fleet pane above the other panes, with at least two fifths of the height if needed. */
static void draw_fleet_above(struct home *h, struct draw *d, struct rect at)
{
	const size_t split = 3;
	int others = larger(wanted_height(h, 1, split, true), wanted_height(h, split, PANES, true));
	int fleet = larger(at.h * 2 / 5, at.h - others);
	struct rect below =
		rect_cut_bottom(&at, larger(at.h - fleet, at.h - wanted_height(h, 0, 1, true)));

	draw_pane(h, d, 0, at);
	draw_column(h, d, split, PANES, rect_cut_right(&below, below.w / 2));
	draw_column(h, d, 1, split, below);
}

static void draw_home(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct home *h = state;

	for (size_t i = 0; i < LISTS; i++) /* a hidden pane takes no click */
		h->panes[i].area = (struct rect){0};
	if (h->zoom && d->c->w >= WIDE)
		detail_draw(a, &h->detail, d,
			has_guests(h) ? rect_cut_right(&at, at.w / 3)
				      : detail_cut(&at, &h->panes[h->focus]),
			&h->panes[h->focus]);
	if (has_guests(h)) {
		int members = wanted_height(h, QUORUM, QUORUM + 1, true) + 1;

		draw_pane(h, d, GUESTS, rect_cut_bottom(&at, larger(at.h - members, at.h / 2)));
		draw_pane(h, d, QUORUM, at);
	} else if (h->zoom || d->c->w < 80 || d->c->h < 24 || at.h < 16) {
		draw_pane(h, d, h->focus, at);
	} else if (is_wide(d->c)) {
		struct rect right = rect_cut_right(&at, at.w * 7 / 20);

		/* Draw the details below the Fleet pane if they fit, else below the other panes. */
		if (at.h - wanted_height(h, 0, 1, true) - 1 >= DETAIL_MIN_H)
			detail_draw(a, &h->detail, d,
				rect_cut_bottom(&at, at.h - wanted_height(h, 0, 1, true) - 1),
				&h->panes[h->focus]);
		else if (right.h >= BESIDE_H + DETAIL_H)
			detail_draw(a, &h->detail, d, rect_cut_bottom(&right, DETAIL_H),
				&h->panes[h->focus]);
		draw_column(h, d, 1, PANES, right);
		draw_pane(h, d, 0, at);
	} else if (at.w >= BESIDE_W && at.h >= BESIDE_H) {
		draw_column(h, d, 1, PANES, rect_cut_right(&at, at.w * 9 / 20));
		draw_pane(h, d, 0, at);
	} else {
		draw_fleet_above(h, d, at);
	}
}

/* Reset the sort order, so that an unzoomed pane shows the worst rows first. */
static void forget_order(struct list *l)
{
	if (!*l->order.column && !l->order.reverse)
		return;
	l->order = (struct order){0};
	str_set(&l->selected, NULL);
	l->at = 0;
}

/* Set the focus and the zoom. Zooming changes a pane's rows, so rebuild them. */
static void set_focus(const struct call *c, size_t focus, bool zoom)
{
	struct home *h = c->state;
	bool refill = h->zoom || zoom;

	for (size_t i = 0; h->zoom && !zoom && i <= GUESTS; i++)
		forget_order(&h->panes[i]);
	h->focus = focus;
	h->zoom = zoom;
	if (refill)
		refresh(c->app, h);
}

static void cycle_pane(const struct call *c)
{
	struct home *h = c->state;
	bool next = c->action == DO_NEXT_PANE;

	if (h->focus == GUESTS)
		set_focus(c, QUORUM + next, true);
	else if (next && has_guests(h))
		set_focus(c, GUESTS, true);
	else
		set_focus(c, (h->focus + (next ? 1 : PANES - 1)) % PANES, h->zoom);
}

static void go_to_pane(const struct call *c)
{
	set_focus(c, (size_t)(c->action - DO_PANE_1), ((struct home *)c->state)->zoom);
}

static void zoom(const struct call *c)
{
	struct home *h = c->state;

	set_focus(c, h->focus, !h->zoom);
}

static void back(const struct call *c)
{
	if (!app_clear_view(c->app))
		set_focus(c, ((struct home *)c->state)->focus, false);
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

	for (size_t i = 0; i < LISTS; i++)
		if (rect_has(h->panes[i].area, x, y))
			h->focus = i;
}

static void status(struct app *a, void *state, struct buf *out)
{
	(void)state;
	if (!a->reader)
		buf_adds(out, watch_problem(a));
}

/* While a pane is zoomed, hide general key hints to make room for the selected row's keys. */
static const char *hint(void *state, enum action_id action, const char *usual)
{
	const struct home *h = state;

	if (action == DO_COMMAND)
		return h->zoom ? NULL : "view/host";
	if (action == DO_TIMELINE || (action == DO_NEXT_PANE && !has_guests(h)))
		return h->zoom ? NULL : usual;
	return usual;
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
	.hint = hint,
};
