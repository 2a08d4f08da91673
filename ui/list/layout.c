/*
 * No status is cut while there is an empty column beside it. A column of words that few rows have
 * gives way to the status, and a status that is still too long begins in its row's empty cells.
 */
#include "config.h"

#include "ui/list/layout.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "base/buf.h"
#include "model/application.h"
#include "ui/widget/meter.h"

#define MEASURED_MAX 100 /* above this many rows, only visible rows set column widths */
#define CELL_MAX 32
#define REMARK_MIN 14
#define PROBLEM_MIN 26
#define PROBLEM_ENOUGH 60 /* with this much room for problems, a mostly empty column may stay */
#define NAME_MIN 12
#define GAP 2
#define PERCENT 4 /* the width of "100%" */

/* ---- cells ---- */

static enum column_unit unit_of(const struct list_column *c)
{
	return c->declared ? c->declared->unit : UNIT_TEXT;
}

static bool is_right_aligned(const struct list_column *c)
{
	return unit_of(c) != UNIT_TEXT && unit_of(c) != UNIT_RATIO && unit_of(c) != UNIT_DAYS;
}

/* Return the legend of a column of strips, or NULL for any other column. */
static const char *strip_legend(const struct list_column *c)
{
	if (unit_of(c) == UNIT_DAYS)
		return "DAYS, the last 14: ■ saved  · not";
	return str_eq(c->name, "24h") ? "24H, two hours a cell: ■ up  x down  · not watched" : NULL;
}

static bool is_of_updates(const struct list *l, const struct list_column *c, const char *name)
{
	return str_eq(c->name, name) && str_eq(l->table.view, "updates");
}

/* True for a good certificate or series of backups, whose text says what its columns show. */
static bool repeats_columns(const struct list *l, const struct row *r)
{
	struct value v;

	return r->state == FINDING_OK && r->ref.item && !l->derive &&
	       (values_get(r->ref.item->values, "ends", &v) ||
		       values_get(r->ref.item->values, "days", &v));
}

/* Format a cell for the screen. Percentages are padded so that their signs line up. */
static void format_cell(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	CLEANUP(buf_finish) struct buf text = {0};
	int digits;

	if (c->field == ROW_NAME)
		buf_adds(&text, r->name ? r->name : "");
	else if (c->field != ROW_REMARK || !repeats_columns(l, r))
		list_cell(&text, l, r, c);
	digits = (int)strcspn(buf_str(&text), " ");
	buf_reset(out);
	if (text.len && unit_of(c) == UNIT_RATIO && digits < PERCENT)
		buf_addf(out, "%*s", PERCENT - digits, "");
	if (text.len && is_of_updates(l, c, "to"))
		buf_adds(out, "→ ");
	buf_adds(out, buf_str(&text));
}

/* The room for what stands at the right end of a status, such as a proposal's ID. */
static int tail_width(const struct canvas *c, const struct row *r)
{
	return str_empty(r->right) ? 0 : canvas_cells(c, r->right) + 1;
}

/* ---- fitting the columns ---- */

/* Find the widest cell of each column: in all rows of a short table, or else in the visible rows.
 * The result holds until the list is filled or scrolled. */
static void measure(struct list *l, const struct list_columns *all, const struct draw *d)
{
	bool is_short = l->row_count <= MEASURED_MAX;
	size_t first = is_short ? 0 : l->top,
	       end = first + (is_short ? MEASURED_MAX : (size_t)l->height);
	CLEANUP(buf_finish) struct buf text = {0};
	struct cell_widths *w = &l->cells;

	if (w->first == first && w->end == end)
		return;
	*w = (struct cell_widths){.first = first, .end = end};
	for (size_t row = first; row < end && row < l->row_count; row++, w->rows++) {
		const struct row *r = list_at(l, row);

		for (size_t i = 1; i < all->n; i++) {
			int cells;

			format_cell(&text, l, r, &all->v[i]);
			cells = canvas_cells(d->c, buf_str(&text));
			w->filled[i] += cells > 0;
			if (i + 1 == all->n && finding_state_is_problem(r->state) &&
				cells > w->problem)
				w->problem = cells;
			if (i + 1 == all->n)
				cells += tail_width(d->c, r);
			else if (cells > CELL_MAX)
				cells = CELL_MAX;
			if (cells > w->v[i])
				w->v[i] = cells;
		}
	}
}

static bool is_sorted_by(const struct list *l, const struct list_column *c)
{
	return str_eq(l->order.column, c->name);
}

/* True for a column without which the table would not answer its question. */
static bool must_stay(const struct list *l, const struct list_column *c)
{
	return c->field != ROW_VALUE || is_sorted_by(l, c) || list_is_derived(c) ||
	       is_of_updates(l, c, "to") || is_of_updates(l, c, "class");
}

/* True if a row's trouble matters more than its figures, and may take their place. */
static bool covers_cells(const struct list *l)
{
	return str_eq(l->table.view, TABLE_APPLICATIONS) || str_eq(l->table.view, "certs");
}

/* The room that the other columns leave for the status. */
static int status_width(const struct layout *t, int room)
{
	for (size_t i = 0; i + 1 < t->columns.n; i++)
		room -= t->widths[i] ? t->widths[i] + GAP : 0;
	return room;
}

static void move_sparse_columns(struct layout *t, const struct list *l, int room)
{
	size_t last = t->columns.n - 1;

	for (size_t i = last; i-- > 0 && status_width(t, room) < l->cells.v[last];) {
		const struct list_column *c = &t->columns.v[i];

		if (t->widths[i] && unit_of(c) == UNIT_TEXT && !must_stay(l, c) &&
			!strip_legend(c) && l->cells.filled[i] * 3 < l->cells.rows) {
			t->in_status[i] = true;
			t->widths[i] = 0;
		}
	}
}

/* Cut texts to as little as `least`, from the right. A new version is never cut. */
static void shorten_texts(struct layout *t, const struct list *l, int room, int least)
{
	for (size_t i = t->columns.n - 1; i-- > 0 && status_width(t, room) < REMARK_MIN;) {
		const struct list_column *c = &t->columns.v[i];

		if (t->widths[i] > least && unit_of(c) == UNIT_TEXT && !is_of_updates(l, c, "to"))
			t->widths[i] = least;
	}
}

/* Drop columns from the right, until the status is as wide as `wanted`. */
static void drop_columns(struct layout *t, const struct list *l, int room, int wanted)
{
	for (size_t i = t->columns.n - 1; i-- > 0 && status_width(t, room) < wanted;)
		if (!must_stay(l, &t->columns.v[i]))
			t->widths[i] = 0;
}

static void add_meters(struct layout *t, const struct list *l, int room)
{
	struct layout with = *t;

	with.meters = true;
	for (size_t i = 0; i < t->columns.n; i++) {
		int width = l->cells.v[i] + METER_CELLS + 1;

		if (t->widths[i] && unit_of(&t->columns.v[i]) == UNIT_RATIO && width > t->widths[i])
			with.widths[i] = width;
	}
	if (status_width(&with, room) >= 2 * REMARK_MIN ||
		status_width(&with, room) >= l->cells.v[t->columns.n - 1] + REMARK_MIN / 2)
		*t = with;
}

/* While problems of hosts are cut, drop the columns that few hosts fill, and then the last figures.
 */
static void widen_problems(struct layout *t, const struct list *l, int room)
{
	for (size_t i = t->columns.n - 1; i-- > 0;)
		if (status_width(t, room) < l->cells.problem &&
			status_width(t, room) < PROBLEM_ENOUGH && !must_stay(l, &t->columns.v[i]) &&
			unit_of(&t->columns.v[i]) != UNIT_RATIO &&
			l->cells.filled[i] * 3 < l->cells.rows)
			t->widths[i] = 0;
	if (t->meters)
		drop_columns(t, l, room,
			l->cells.problem < room * 2 / 5 ? l->cells.problem : room * 2 / 5);
}

/* Shorten long texts, drop columns from the right, and then shorten texts further. */
static void fit_columns(struct layout *t, const struct list *l, int room)
{
	size_t last = t->columns.n - 1;
	const struct layout full = *t;

	if (!covers_cells(l))
		move_sparse_columns(t, l, room);
	shorten_texts(t, l, room, l->grouped ? room / 5 : room / 4);
	drop_columns(t, l, room, REMARK_MIN);
	/* In the table of hosts, their problems matter more than the last figures. */
	if (l->table.by_host)
		drop_columns(t, l, room,
			l->cells.problem < PROBLEM_MIN ? l->cells.problem : PROBLEM_MIN);
	shorten_texts(t, l, room, NAME_MIN);
	/* Give the room that is left back to the columns that were shortened. */
	for (size_t i = 0; i < last; i++)
		while (t->widths[i] && t->widths[i] < full.widths[i] &&
			status_width(t, room) > REMARK_MIN)
			t->widths[i]++;
	add_meters(t, l, room);
	if (l->table.by_host)
		widen_problems(t, l, room);
	t->widths[last] = room;
}

/* ---- drawing ---- */

static void draw_cell(
	struct canvas *c, struct rect at, bool right, enum role_id role, const char *text)
{
	if (right && canvas_cells(c, text) <= at.w)
		canvas_right(c, at.x, at.y, at.x + at.w, role, text);
	else if (at.w > 0)
		canvas_fit(c, at.x, at.y, at.x + at.w, role, text);
}

/* Cut the area for one table cell off the left of the rectangle, and return that area. */
static struct rect cut_cell(struct rect *at, int width)
{
	struct rect cell = {at->x, at->y, width < at->w ? width : at->w, 1};

	at->x += width + GAP;
	at->w -= width + GAP;
	return cell;
}

static void draw_headings(
	const struct layout *t, const struct list *l, struct canvas *c, struct rect at)
{
	for (size_t i = 0; i < t->columns.n; i++) {
		const struct list_column *column = &t->columns.v[i];
		CLEANUP(buf_finish) struct buf head = {0};

		if (!t->widths[i] || (column->field == ROW_REMARK && !l->cells.v[i]))
			continue;
		for (const char *s = column->name; *s; s++)
			buf_addc(&head, (char)toupper((unsigned char)*s));
		draw_cell(c, cut_cell(&at, t->widths[i]), is_right_aligned(column),
			is_sorted_by(l, column) ? AS_KEY : AS_DIM, buf_str(&head));
	}
}

static void set_legend(const struct layout *t, struct list *l)
{
	size_t n = 0;

	for (size_t i = 0; i < t->columns.n && n < LIST_LEGENDS_MAX; i++) {
		const struct list_column *c = &t->columns.v[i];
		const char *legend = list_is_derived(c) ? c->declared->help : strip_legend(c);

		if (t->widths[i] && legend)
			l->legends[n++] = legend;
	}
}

void layout_begin(struct layout *t, struct list *l, struct draw *d, struct rect at)
{
	*t = (struct layout){0};
	list_columns(&t->columns, l, false);
	if (str_eq(l->table.view, "quorum")) /* its items are hosts too */
		t->columns.v[1].name = "seen by";
	measure(l, &t->columns, d);
	for (size_t i = 1; i + 1 < t->columns.n; i++) {
		const struct list_column *c = &t->columns.v[i];
		int head = (int)strlen(c->name), cells = l->cells.v[i];

		/* Half a link is of no use, and the status line has all of it. */
		if ((cells || is_sorted_by(l, c)) && !is_of_updates(l, c, "notes"))
			t->widths[i] = cells > head ? cells : head;
	}
	fit_columns(t, l, at.w);
	draw_headings(t, l, d->c, at);
	set_legend(t, l);
}

/* Colour a table cell by the state of its finding or item, unless the row shows that state. */
static enum role_id value_role(const struct row *r, const struct table_part *from)
{
	if (from->stale) /* the status of an expired row says so, and yellow would look like a
			    warning */
		return from->finding->expired && r->state != FINDING_OK ? AS_DIM : AS_STALE;
	if (!from->finding || r->dim)
		return AS_DIM;
	if (!finding_state_is_problem(table_part_state(from)) ||
		(from->item && from->item == r->ref.item))
		return AS_TEXT;
	return state_role(table_part_state(from));
}

static void draw_value(const struct layout *t, const struct list *l, const struct row *r,
	const struct list_column *c, struct canvas *to, struct rect cell, const char *text)
{
	CLEANUP(buf_finish) struct buf meter = {0};
	struct value v;
	struct table_part from = list_value(&v, l, r, c);
	enum role_id role = value_role(r, &from);

	if (strip_legend(c)) {
		strip_draw(to, cell, role == AS_DIM || role == AS_STALE, text);
	} else if (t->meters && unit_of(c) == UNIT_RATIO && !isnan(v.number)) {
		meter_text(&meter, v.number);
		buf_addf(&meter, " %s", text);
		meter_draw(to, cell, role, role == AS_TEXT ? AS_BAR : role, buf_str(&meter));
	} else {
		draw_cell(to, cell, is_right_aligned(c), role, text);
	}
}

/* Format the status, followed by the values of the columns that have given way to it. */
static void format_status(
	struct buf *out, const struct layout *t, const struct list *l, const struct row *r)
{
	CLEANUP(buf_finish) struct buf value = {0};

	format_cell(out, l, r, &t->columns.v[t->columns.n - 1]);
	for (size_t i = 0; i < t->columns.n; i++) {
		if (!t->in_status[i])
			continue;
		format_cell(&value, l, r, &t->columns.v[i]);
		if (value.len)
			buf_addf(out, "%s%s %s", out->len ? " · " : "", t->columns.v[i].name,
				buf_str(&value));
	}
}

/* Return how many columns of a row are drawn before a status that needs this many cells. */
static size_t count_uncovered(
	const struct layout *t, const struct list *l, const struct row *r, int room, int needed)
{
	size_t n = t->columns.n - 1;

	room = status_width(t, room);
	for (; covers_cells(l) && r->state != FINDING_OK && room < needed &&
		!must_stay(l, &t->columns.v[n - 1]);
		n--)
		room += t->widths[n - 1] ? t->widths[n - 1] + GAP : 0;
	return n;
}

/* A host's problem begins with the name of its check, which goes first if there is no room. */
static const char *fitting_part(const struct list *l, const char *status, bool fits)
{
	const char *gap = l->table.by_host && !fits ? strstr(status, "  ") : NULL;

	return gap ? gap + strlen("  ") : status;
}

/* The state of an update is followed by its reason, which the status line has too. Leave that out
 * if there is no room for its first words. */
static void drop_reason(struct buf *status, const struct list *l, int width, int room)
{
	char *colon = str_eq(l->table.view, "updates") && width > room && room < PROBLEM_MIN
			      ? strstr(buf_str(status), ": ")
			      : NULL;

	if (colon && colon - status->data <= room) {
		*colon = '\0';
		status->len = (size_t)(colon - status->data);
	}
}

void layout_draw(const struct layout *t, const struct list *l, const struct row *r, struct draw *d,
	struct rect at)
{
	enum role_id role = r->dim ? AS_DIM : r->state != FINDING_OK ? AS_STRONG : AS_TEXT;
	int limit = at.x + at.w, tail = tail_width(d->c, r), needed;
	int first_empty = 0; /* where the empty cells just before the status begin */
	CLEANUP(buf_finish) struct buf text = {0}, status = {0};
	size_t empty_count = 0, count;
	int width;

	format_status(&status, t, l, r);
	width = canvas_cells(d->c, buf_str(&status));
	count = count_uncovered(t, l, r, at.w, width + tail);
	for (size_t i = 0; i < count; i++) {
		const struct list_column *c = &t->columns.v[i];
		struct rect cell;

		if (!t->widths[i])
			continue;
		cell = cut_cell(&at, t->widths[i]);
		format_cell(&text, l, r, c);
		first_empty = empty_count ? first_empty : cell.x;
		empty_count = text.len ? 0 : empty_count + 1;
		if (c->field == ROW_VALUE)
			draw_value(t, l, r, c, d->c, cell, buf_str(&text));
		else
			draw_cell(d->c, cell, false, role, buf_str(&text));
	}
	/* Problems with several empty cells move together, so that they line up. */
	needed = empty_count > 1 && r->state != FINDING_OK ? l->cells.v[t->columns.n - 1] : 0;
	if (empty_count && (at.x + needed > limit || at.x + width + tail > limit))
		at.x = first_empty;
	at.w = limit - at.x;
	if (tail && at.w - tail >= REMARK_MIN - 6)
		draw_cell(d->c, rect_cut_right(&at, tail), true, AS_DIM, r->right);
	if (r->ref.item)
		drop_reason(&status, l, width, at.w);
	draw_cell(d->c, at, false, role == AS_STRONG ? AS_TEXT : AS_DIM,
		fitting_part(l, buf_str(&status), width <= at.w));
}
