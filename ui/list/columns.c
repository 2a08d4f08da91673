#include "config.h"

#include "ui/list/columns.h"

#include <ctype.h>
#include <math.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/clock.h"
#include "model/application.h"

#define MEASURED_MAX 100 /* above this many rows, only visible rows set column widths */
#define CELL_MAX 32
#define REMARK_MIN 14
#define NAME_MIN 12
#define GAP 2
#define BAR 5
#define PERCENT 4 /* the width of "100%" */

static void add_column(struct list_columns *out, const char *name, enum row_field field)
{
	out->v[out->n++] = (struct list_column){.name = name, .field = field};
}

static bool is_used(const struct list *l, const struct list_column *c)
{
	struct value v;

	for (size_t i = 0; i < l->row_count; i++)
		if (list_value(&v, l, &l->rows[i], c).finding)
			return true;
	return false;
}

void list_columns(struct list_columns *out, const struct list *l, bool used)
{
	const struct table *t = &l->table;

	out->n = 0;
	add_column(out, "state", ROW_STATE);
	add_column(out, t->view ? "host" : "name", ROW_NAME);
	if (t->view && !t->by_host)
		add_column(out, "name", ROW_ITEM);
	for (size_t i = 0; i < t->column_count && out->n < LIST_COLUMNS_MAX - 3; i++) {
		out->v[out->n] =
			(struct list_column){t->columns[i]->name, ROW_VALUE, t->columns[i]};
		out->n += !used || is_used(l, &out->v[out->n]);
	}
	if (t->view) {
		add_column(out, t->by_host ? "problem" : "status", ROW_REMARK);
		return;
	}
	add_column(out, "text", ROW_TEXT);
	add_column(out, "detail", ROW_DETAIL);
	add_column(out, "time", ROW_AGE);
}

const struct list_column *list_column_named(const struct list_columns *all, const char *name)
{
	for (size_t i = 0; i < all->n; i++)
		if (!strcasecmp(all->v[i].name, name))
			return &all->v[i];
	return NULL;
}

struct table_part list_value(
	struct value *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	const struct snap_host *host = r->ref.host;

	if (!host && r->ref.parts && c->declared->of_host)
		host = snapshot_host(l->input.snap, r->ref.finding->host);
	return table_value(out, r->ref.parts, host, c->declared, l->input.snap, l->input.now_ms);
}

void list_cell(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	char when[TIME_RFC3339] = "";
	const char *text = NULL;
	struct value v;

	switch (c->field) {
	case ROW_STATE:
		text = r->sign ? finding_state_name(r->state) : NULL;
		break;
	case ROW_NAME:
		text = r->name;
		break;
	case ROW_ITEM:
		text = r->ref.item ? r->ref.item->name : r->subject.check;
		break;
	case ROW_VALUE:
		list_value(&v, l, r, c);
		table_format(out, c->declared->unit, &v, l->input.now_ms);
		break;
	case ROW_REMARK:
	case ROW_TEXT:
		text = c->field == ROW_REMARK && r->remark ? r->remark : r->text;
		break;
	case ROW_DETAIL:
		text = r->right;
		break;
	case ROW_AGE:
		if (r->age_ms)
			time_format(when, r->age_ms);
		text = when;
		break;
	}
	buf_adds(out, text ? text : "");
}

/* ---- drawing tables ---- */

static enum column_unit unit_of(const struct list_column *c)
{
	return c->declared ? c->declared->unit : UNIT_TEXT;
}

static bool is_right_aligned(const struct list_column *c)
{
	return unit_of(c) != UNIT_TEXT && unit_of(c) != UNIT_RATIO && unit_of(c) != UNIT_DAYS;
}

/* Format a cell, padded so that the percent signs of its column line up. */
static void pad_cell(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	size_t digits, blanks;

	buf_reset(out);
	list_cell(out, l, r, c);
	digits = strcspn(buf_str(out), " ");
	if (unit_of(c) != UNIT_RATIO || !out->len || digits >= PERCENT)
		return;
	blanks = PERCENT - digits;
	buf_add(out, "    ", blanks);
	memmove(out->data + blanks, out->data, out->len - blanks);
	memset(out->data, ' ', blanks);
}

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
	for (size_t row = first; row < end && row < l->row_count; row++) {
		for (size_t i = 1; i + 1 < all->n; i++) {
			int cells;

			pad_cell(&text, l, list_at(l, row), &all->v[i]);
			cells = canvas_cells(d->c, buf_str(&text));
			if (cells > w->v[i])
				w->v[i] = cells < CELL_MAX ? cells : CELL_MAX;
		}
	}
}

static bool is_sorted_by(const struct list *l, const struct list_column *c)
{
	return str_eq(l->order.column, c->name);
}

static int total_width(const struct layout *t, int bar)
{
	int sum = 0;

	for (size_t i = 0; i < t->columns.n; i++)
		if (t->widths[i])
			sum += t->widths[i] + GAP +
			       (unit_of(&t->columns.v[i]) == UNIT_RATIO ? bar : 0);
	return sum;
}

/*
 * To fit the table, drop the bars, then shorten long texts, then drop columns from the right. The
 * column by which the rows are sorted stays.
 */
static void fit_columns(struct layout *t, const struct list *l, int room)
{
	size_t last = t->columns.n - 1, cut_column = 0;
	int full_width = 0;

	t->bars = total_width(t, BAR + 1) + 2 * REMARK_MIN <= room;
	for (size_t i = last; i-- > 0 && total_width(t, 0) + REMARK_MIN > room;)
		if (t->widths[i] > room / 4 && unit_of(&t->columns.v[i]) == UNIT_TEXT) {
			cut_column = i;
			full_width = t->widths[i];
			t->widths[i] = room / 4;
		}
	for (size_t i = last; i-- > 0 && total_width(t, 0) + REMARK_MIN > room;)
		if (t->columns.v[i].field == ROW_VALUE && !is_sorted_by(l, &t->columns.v[i]))
			t->widths[i] = 0;
	/* Give the room that is left back to the first column that was shortened. */
	while (t->widths[cut_column] && t->widths[cut_column] < full_width &&
		total_width(t, 0) + REMARK_MIN < room)
		t->widths[cut_column]++;
	for (size_t i = 0; t->bars && i < last; i++)
		if (t->widths[i] && unit_of(&t->columns.v[i]) == UNIT_RATIO)
			t->widths[i] += BAR + 1;
	t->widths[last] = room;
}

/* The new version and the class of an update must stay, so drop the old version and cut the names.
 */
static void fit_updates(struct layout *t, int room)
{
	for (size_t i = t->columns.n; i-- > 0;) {
		const struct list_column *c = &t->columns.v[i];
		int excess = total_width(t, 0) + REMARK_MIN - room;

		/* Half a link is of no use, and the status line has all of it. */
		if (str_eq(c->name, "notes") || (excess > 0 && str_eq(c->name, "from")))
			t->widths[i] = 0;
		else if (excess > 0 && c->field != ROW_VALUE && t->widths[i] > NAME_MIN)
			t->widths[i] =
				t->widths[i] - excess > NAME_MIN ? t->widths[i] - excess : NAME_MIN;
	}
}

/* The cause of a broken application matters more than figures, so drop columns from the right. */
static void fit_applications(struct layout *t, const struct list *l, const struct draw *d, int room)
{
	int wanted = 0;

	for (size_t i = 0; i < l->row_count; i++) {
		const struct row *r = &l->rows[i];
		int cells = finding_state_is_problem(r->state) ? canvas_cells(d->c, r->remark) : 0;

		wanted = cells > wanted ? cells : wanted;
	}
	for (size_t i = t->columns.n; i-- > 0 && total_width(t, 0) + wanted > room;)
		if (t->columns.v[i].field == ROW_VALUE && !is_sorted_by(l, &t->columns.v[i]))
			t->widths[i] = 0;
}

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

		if (!t->widths[i])
			continue;
		for (const char *s = column->name; *s; s++)
			buf_addc(&head, (char)toupper((unsigned char)*s));
		draw_cell(c, cut_cell(&at, t->widths[i]), is_right_aligned(column),
			is_sorted_by(l, column) ? AS_KEY : AS_DIM, buf_str(&head));
	}
}

void layout_begin(struct layout *t, struct list *l, struct draw *d, struct rect at)
{
	*t = (struct layout){0};
	list_columns(&t->columns, l, false);
	if (str_eq(l->table.view, "quorum")) /* its items are hosts too */
		t->columns.v[1].name = "seen by";
	measure(l, &t->columns, d);
	memcpy(t->widths, l->cells.v, sizeof t->widths);
	for (size_t i = 1; i + 1 < t->columns.n; i++) {
		int head = (int)strlen(t->columns.v[i].name);

		if (t->widths[i] < head && (t->widths[i] || is_sorted_by(l, &t->columns.v[i])))
			t->widths[i] = head;
	}
	if (str_eq(l->table.view, "updates"))
		fit_updates(t, at.w);
	if (str_eq(l->table.view, TABLE_APPLICATIONS))
		fit_applications(t, l, d, at.w);
	fit_columns(t, l, at.w);
	draw_headings(t, l, d->c, at);
}

/* Draw a bar for a ratio from 0 to 1. It is thin, so that those of neighbouring rows stay apart. */
static void draw_bar(struct canvas *c, struct rect *cell, enum role_id role, double ratio)
{
	int full = isnan(ratio) ? 0 : (int)lround(fmin(fmax(ratio, 0), 1) * BAR);

	for (int i = 0; !isnan(ratio) && i < BAR && i < cell->w; i++)
		canvas_repeat(c, cell->x + i, cell->y, 1, role, i < full ? "━" : "·");
	cell->x += BAR + 1;
	cell->w -= BAR + 1;
}

/* Colour a table cell by the state of its finding or item, unless the row shows that state. */
static enum role_id value_role(const struct row *r, const struct table_part *from)
{
	if (from->stale)
		return AS_STALE;
	if (!from->finding || r->dim)
		return AS_DIM;
	if (!finding_state_is_problem(table_part_state(from)) ||
		(from->item && from->item == r->ref.item))
		return AS_TEXT;
	return state_role(table_part_state(from));
}

/* True for a good certificate or series of backups, whose text says what its columns show. */
static bool repeats_columns(const struct row *r)
{
	struct value v;

	return r->state == FINDING_OK && r->ref.item &&
	       (values_get(r->ref.item->values, "ends", &v) ||
		       values_get(r->ref.item->values, "days", &v));
}

void layout_draw(const struct layout *t, const struct list *l, const struct row *r, struct draw *d,
	struct rect at)
{
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 0; i < t->columns.n; i++) {
		const struct list_column *c = &t->columns.v[i];
		enum role_id role = r->dim ? AS_DIM : r->state != FINDING_OK ? AS_STRONG : AS_TEXT;
		struct rect cell;
		struct value v;

		if (!t->widths[i])
			continue;
		cell = cut_cell(&at, t->widths[i]);
		pad_cell(&text, l, r, c);
		if (c->field == ROW_VALUE) {
			struct table_part from = list_value(&v, l, r, c);

			role = value_role(r, &from);
			if (t->bars && unit_of(c) == UNIT_RATIO)
				draw_bar(d->c, &cell, role == AS_TEXT ? AS_BAR : role, v.number);
		} else if (c->field == ROW_REMARK) {
			int tail = r->right ? canvas_cells(d->c, r->right) + 1 : 0;

			if (repeats_columns(r))
				buf_reset(&text);
			role = role == AS_STRONG ? AS_TEXT : AS_DIM;
			if (tail > 1 && cell.w - tail >= REMARK_MIN - 6)
				draw_cell(
					d->c, rect_cut_right(&cell, tail), true, AS_DIM, r->right);
		}
		draw_cell(d->c, cell, is_right_aligned(c), role, buf_str(&text));
	}
}
