#include "config.h"

#include "ui/list/list.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/list/columns.h"

struct row *list_add(struct list *l, const char *key)
{
	struct row *r = ARR_ADD(l->rows, l->row_count, l->row_cap);

	*r = (struct row){.key = xstrdup(key)};
	return r;
}

struct row *list_add_ref(struct list *l, struct row_ref ref, size_t name_cells)
{
	struct row *r = ARR_ADD(l->rows, l->row_count, l->row_cap);

	r->ref = ref;
	l->has_text = true;
	if ((int)name_cells > l->name_cells)
		l->name_cells = (int)name_cells;
	return r;
}

void list_clear(struct list *l)
{
	for (size_t i = 0; i < l->row_count; i++)
		row_finish(&l->rows[i]);
	table_finish(&l->table);
	l->row_count = 0;
	l->name_cells = l->highlight = 0;
	l->cells = (struct cell_widths){0};
	l->measured = l->has_text = l->has_age = false;
}

void list_finish(struct list *l)
{
	list_clear(l);
	free(l->rows);
	free(l->selected);
	list_sort_forget(l);
	filter_finish(&l->filter);
	marks_finish(&l->marks);
	*l = (struct list){0};
}

static void select_at(struct list *l, size_t i)
{
	char *key = xstrdup(list_at(l, i)->key);

	free(l->selected);
	l->selected = key;
	l->at = i;
}

/* Select the nearest row that can hold the cursor, looking down first. */
static void select_near(struct list *l, size_t i)
{
	if (i >= l->row_count)
		i = l->row_count ? l->row_count - 1 : 0;
	for (size_t k = i; k < l->row_count; k++) {
		if (row_takes_cursor(&l->rows[k])) {
			select_at(l, k);
			return;
		}
	}
	for (size_t k = i; k-- > 0;) {
		if (row_takes_cursor(&l->rows[k])) {
			select_at(l, k);
			return;
		}
	}
}

/* A row that sinks must not take an untouched cursor, and the view, away from the urgent ones. */
static bool is_dragged(const struct list *l, size_t to)
{
	return !l->chosen && l->height > 0 && to >= (size_t)l->height;
}

void list_settle(struct list *l)
{
	l->chosen = l->chosen || l->filter.text;
	l->crit = false;
	for (size_t i = 0; i < l->row_count && !l->crit; i++)
		l->crit = l->rows[i].state == FINDING_CRIT;
	list_filter(l);
	list_sort(l);
	l->urgent = 0;
	for (size_t i = 0; i < l->row_count; i++)
		if (row_takes_cursor(&l->rows[i]) ? l->rows[i].state != FINDING_OK : l->urgent == i)
			l->urgent = i + 1;
	for (size_t i = 0; l->selected && i < l->row_count; i++) {
		if (row_has_key(&l->rows[i], l->selected)) {
			select_near(l, is_dragged(l, i) ? 0 : i);
			return;
		}
	}
	select_near(l, l->selected ? l->at : 0);
}

struct ranked {
	int rank;
	int64_t age_ms;
	size_t index;
};

static int by_rank(const void *a, const void *b)
{
	const struct ranked *x = a, *y = b;

	if (x->rank != y->rank)
		return y->rank - x->rank;
	if (x->age_ms != y->age_ms)
		return x->age_ms < y->age_ms ? 1 : -1;
	return (x->index > y->index) - (x->index < y->index);
}

/* Give row i what was in row from[i]. Rows are large, so each moves once. Overwrites `from`. */
static void permute(struct list *l, size_t *from)
{
	for (size_t first = 0; first < l->row_count; first++) {
		size_t to = first;
		struct row held;

		if (from[first] == first)
			continue;
		held = l->rows[first];
		while (from[to] != first) {
			size_t next = from[to];

			l->rows[to] = l->rows[next];
			from[to] = to;
			to = next;
		}
		l->rows[to] = held;
		from[to] = to;
	}
}

/* Most rows are ok: those only move to the end. A row without a key stays below its owner. */
void list_sort_worst(struct list *l)
{
	CLEANUP_FREE size_t *from = xcalloc(l->row_count, sizeof *from);
	CLEANUP_FREE struct ranked *bad = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = l->row_count; i-- > 0;) {
		const struct row *owner = &l->rows[i];

		while (owner > l->rows && !row_takes_cursor(owner))
			owner--;
		if (owner->state != FINDING_OK)
			*ARR_ADD(bad, n, cap) =
				(struct ranked){.rank = finding_state_rank(owner->state),
					.age_ms = owner->age_ms,
					.index = i};
		else
			from[i + n] = i;
	}
	arr_sort(bad, n, sizeof *bad, by_rank);
	for (size_t i = 0; i < n; i++)
		from[i] = bad[i].index;
	permute(l, from);
}

const struct row *list_row(const struct list *l)
{
	if (l->at >= l->row_count || !l->rows[l->at].key)
		return NULL;
	return &l->rows[l->at];
}

void list_move(struct list *l, long by)
{
	long step = by < 0 ? -1 : 1, at = (long)l->at, last = (long)l->at;

	if (!l->row_count)
		return;
	l->chosen = true;
	for (long moved = 0; moved != by;) {
		at += step;
		if (at < 0 || at >= (long)l->row_count)
			break;
		moved += step;
		if (row_takes_cursor(&l->rows[at]))
			last = at;
		else if (moved == by)
			moved -= step; /* go on to the next row with a key */
	}
	if (row_takes_cursor(&l->rows[last]))
		select_at(l, (size_t)last);
}

void list_to(struct list *l, bool last)
{
	l->chosen = true;
	if (l->row_count)
		select_near(l, last ? l->row_count - 1 : 0);
}

struct widths {
	int clock, name, age;
};

static void measure(struct list *l, const struct canvas *c, int w, struct widths *out)
{
	int most = l->clock ? w / 5 : w * 2 / 5;

	for (size_t i = 0; !l->measured && i < l->row_count; i++) {
		const struct row *r = &l->rows[i];
		int name = r->name && r->key ? canvas_cells(c, r->name) : 0;

		l->name_cells = name > l->name_cells ? name : l->name_cells;
		l->has_age = l->has_age || r->age_ms;
		l->has_text = l->has_text || r->text || r->right;
	}
	l->measured = true;
	*out = (struct widths){.name = l->name_cells, .age = l->has_age && !l->clock ? 4 : 0};
	if (l->has_text && out->name > most) /* otherwise names may take the whole row */
		out->name = most;
}

static void draw_row(
	const struct row *r, const struct widths *w, struct draw *d, struct rect at, int y)
{
	struct canvas *c = d->c;
	int x = at.x + 3, limit = at.x + at.w - 1, start;
	enum role_id role = r->dim ? AS_DIM : AS_TEXT;
	char age[16], clock[CLOCK_MAX];

	if (w->clock) {
		draw_clock_text(clock, r->age_ms, d->now_ms);
		canvas_right(c, x, y, x + w->clock, AS_AGE, clock);
		x += w->clock + 2;
	} else if (r->age_ms) {
		draw_age_text(d, age, sizeof age, r->age_ms);
		canvas_right(c, x, y, limit, r->stale ? AS_STALE : AS_AGE, age);
	}
	if (w->age)
		limit -= w->age + 1;
	if (r->right && r->right[0])
		limit = canvas_right(c, x, y, limit, AS_DIM, r->right) - 1;
	if (r->name && r->key) {
		canvas_fit(c, x, y, x + w->name < limit ? x + w->name : limit,
			r->dim				    ? AS_DIM
			: r->sign && r->state != FINDING_OK ? AS_STRONG
							    : AS_TEXT,
			r->name);
		x += w->name + 2;
	}
	start = x;
	if (r->head) {
		CLEANUP_FREE char *head = xstrndup(r->text, r->head);
		int end = limit - (int)r->keep;

		if (end > x + 3) /* one letter of a name says nothing */
			x = canvas_fit(c, x, y, end, role, head);
	}
	if (r->text)
		canvas_fit(c, x, y, limit, r->key ? role : AS_DIM,
			r->text + r->head + (r->head && x == start ? 2 : 0));
}

/* The columns that the times of the visible rows need. */
static int clock_width(const struct list *l, const struct draw *d)
{
	char clock[CLOCK_MAX];
	int width = 0;

	for (size_t i = l->top; l->clock && i < l->row_count && i < l->top + (size_t)l->height;
		i++) {
		draw_clock_text(clock, l->rows[i].age_ms, d->now_ms);
		width = canvas_cells(d->c, clock) > width ? canvas_cells(d->c, clock) : width;
	}
	return width;
}

/* Start after the sign, to save three colour changes per move. */
static void set_background(const struct list *l, struct canvas *c, enum role_id role)
{
	canvas_background(c, l->area.x + 2, l->highlight, l->area.w - 2, role);
}

static void highlight_cursor(struct list *l, struct canvas *c)
{
	l->highlight = l->area.y + (int)(l->at - l->top);
	set_background(l, c, AS_SELECTED);
	canvas_park(c, l->highlight);
}

static bool shows_cursor(const struct list *l)
{
	return l->at >= l->top && l->at < l->top + (size_t)l->area.h;
}

bool list_move_highlight(struct list *l, struct canvas *c)
{
	if (!l->highlight || !shows_cursor(l))
		return false;
	set_background(l, c, AS_TEXT);
	highlight_cursor(l, c);
	return true;
}

void list_draw(struct list *l, struct draw *d, struct rect at, bool focus)
{
	bool is_table = l->wide && l->table.view && l->row_count && at.h > 1;
	struct rect cells = {at.x + 3, at.y, at.w - 4, at.h};
	struct layout layout;
	struct widths w;

	at.y += is_table;
	at.h -= is_table;
	l->height = at.h;
	l->area = at;
	l->highlight = 0;
	if (at.w < 4 || at.h < 1)
		return;
	if (!l->row_count) {
		const char *why = l->filter.text ? "nothing matches the filter" : l->empty;

		if (why)
			canvas_fit(d->c, at.x + 1, at.y, at.x + at.w, AS_DIM, why);
		return;
	}
	/* Scroll by half a page, so that most moves send two rows to the terminal instead of all.
	 */
	if (!shows_cursor(l))
		l->top = l->at > (size_t)at.h / 2 ? l->at - (size_t)at.h / 2 : 0;
	if (l->top + (size_t)at.h > l->row_count)
		l->top = l->row_count > (size_t)at.h ? l->row_count - (size_t)at.h : 0;
	measure(l, d->c, at.w, &w);
	w.clock = clock_width(l, d);
	if (is_table)
		layout_begin(&layout, l, d, cells);
	for (int y = 0; y < at.h && l->top + (size_t)y < l->row_count; y++) {
		size_t i = l->top + (size_t)y;
		const struct row *r = list_at(l, i);

		cells.y = at.y + y;
		if (r->sign)
			canvas_text(d->c, at.x + 1, cells.y, at.x + 3, state_role(r->state),
				finding_state_sign(r->state, false));
		if (is_table)
			layout_draw(&layout, l, r, d, cells);
		else
			draw_row(r, &w, d, at, cells.y);
		if (marks_has(&l->marks, l->rows[i].key))
			canvas_text(d->c, at.x, at.y + y, at.x + 1, AS_KEY, "▸");
	}
	if (focus && list_row(l))
		highlight_cursor(l, d->c);
}

void list_draw_more(const struct list *l, struct canvas *c)
{
	struct rect at = l->area;
	size_t end = l->top + (size_t)at.h, below = 0;
	char text[32];

	for (size_t i = end; i < l->row_count && i < end + 100; i++)
		below += row_takes_cursor(&l->rows[i]);
	if (!below || at.w < 16 || at.h < 1)
		return;
	snprintf(text, sizeof text, " +%zu more ",
		l->row_count > end + 100 ? l->row_count - end : below);
	canvas_right(c, at.x, at.y + at.h, at.x + at.w - 1, AS_DIM, text);
}

bool list_is_marked(const struct list *l, size_t i)
{
	CLEANUP_FREE char *key = list_key(l, i);

	return marks_has(&l->marks, key);
}

struct rect list_frame(const struct list *l, struct canvas *c, struct rect at, struct frame f)
{
	CLEANUP(buf_finish) struct buf title = {0};
	char count[48];

	buf_adds(&title, f.title);
	if (*l->order.column || l->order.reverse)
		buf_addf(&title, "  %s%s", l->order.reverse ? "↑" : "↓", l->order.column);
	if (!f.right)
		f.right = l->summary;
	if (l->filter.text) {
		buf_addf(&title, "  /%s", l->filter.text);
		snprintf(count, sizeof count, "%zu of %zu", l->matched, l->total);
		f.right = l->partial ? l->summary : count;
	}
	f.title = buf_str(&title);
	at = frame_draw(c, at, &f);
	return at;
}

bool list_click(struct list *l, int x, int y)
{
	size_t i = l->top + (size_t)(y - l->area.y);

	if (!rect_has(l->area, x, y) || i >= l->row_count || !row_takes_cursor(&l->rows[i]))
		return false;
	l->chosen = true;
	select_at(l, i);
	return true;
}
