#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/list/layout.h"
#include "ui/list/list.h"
#include "ui/widget/meter.h"

struct widths {
	int clock, name, age;
};

static void measure(struct list *l, const struct canvas *c, int w, struct widths *out)
{
	int most = l->clock ? w / 4 : w * 2 / 5;

	for (size_t i = 0; !l->measured && i < l->row_count; i++) {
		const struct row *r = &l->rows[i];
		int name = r->name && r->key ? canvas_cells(c, r->name) : 0;

		l->name_cells = name > l->name_cells ? name : l->name_cells;
		l->has_age = l->has_age || r->age_ms;
		l->has_text = l->has_text || r->text || r->right;
	}
	l->measured = true;
	*out = (struct widths){.name = l->name_cells, .age = l->has_age && !l->clock ? 4 : 0};
	if (l->has_text && out->name > most) /* limit the name column only if text follows it */
		out->name = most;
}

/* True if a row without an age can leave the place of that empty, and so line up with others. */
static bool has_room(const struct row *r, const struct canvas *c, int room)
{
	return (r->text ? canvas_cells(c, r->text) : 0) +
		       (str_empty(r->right) ? 0 : canvas_cells(c, r->right) + 1) <=
	       room;
}

static void draw_row(
	const struct row *r, const struct widths *w, struct draw *d, struct rect at, int y)
{
	struct canvas *c = d->c;
	int x = at.x + 3, limit = at.x + at.w - 1, start;
	enum role_id role = r->dim ? AS_DIM : AS_TEXT;
	char age[16], clock[CLOCK_MAX];

	if (w->clock) {
		draw_date_text(clock, r->age_ms, d->now_ms);
		canvas_right(c, x, y, x + w->clock, AS_AGE, r->continues ? "" : clock);
		x += w->clock + 2;
	} else if (r->age_ms) {
		draw_age_text(d, age, sizeof age, r->age_ms);
		canvas_right(c, x, y, limit, r->stale ? AS_STALE : AS_AGE, age);
	}
	if (w->age && r->key && (r->age_ms || has_room(r, c, limit - w->age - x - w->name - 3)))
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

		if (end > x + 3) /* omit a name that would be cut to almost nothing */
			x = canvas_fit(c, x, y, end, role, head);
	}
	if (r->meters)
		meter_draw(c, (struct rect){x, y, limit - x, 1}, role, r->dim ? AS_DIM : AS_BAR,
			r->text);
	else if (r->text)
		canvas_fit(c, x, y, limit, r->key ? role : AS_DIM,
			r->text + r->head + (r->head && x == start ? 2 : 0));
}

/* Highlight the selected row. Skip the state symbol, to send fewer colour changes. */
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
	memset(l->legends, 0, sizeof l->legends);
	if (at.w < 4 || at.h < 1)
		return;
	if (!l->row_count) {
		const char *why =
			l->filter.text && !l->searches ? "nothing matches the filter" : l->empty;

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
	w.clock = l->clock ? (int)sizeof "Tue Nov 24 03:10" - 1 : 0;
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

/* Draw the legends that fit before `limit`. */
static void draw_legends(const struct list *l, struct canvas *c, int limit)
{
	int x = l->area.x + 1;

	for (size_t i = 0; i < LIST_LEGENDS_MAX && l->legends[i]; i++) {
		CLEANUP_FREE char *text = xasprintf(" %s ", l->legends[i]);

		if (x + canvas_cells(c, text) < limit)
			x = canvas_text(c, x, l->area.y + l->area.h, limit, AS_DIM, text) + 1;
	}
}

void list_draw_more(const struct list *l, struct canvas *c)
{
	struct rect at = l->area;
	size_t end = l->top + (size_t)at.h, below = 0;
	int limit = at.x + at.w - 1;
	char text[32];

	for (size_t i = end; i < l->row_count && i < end + 100; i++)
		below += row_takes_cursor(&l->rows[i]);
	if (at.w < 16 || at.h < 1)
		return;
	snprintf(text, sizeof text, " +%zu more ",
		l->row_count > end + 100 ? l->row_count - end : below);
	limit = canvas_right(c, at.x, at.y + at.h, limit, AS_DIM, below ? text : "");
	/* A pane has room for the note only once its last row is shown. */
	if (*l->cut && (l->wide || !below)) {
		CLEANUP_FREE char *note = xasprintf(" %s ", l->cut);

		canvas_fit(c, at.x + 1, at.y + at.h, limit, AS_TEXT, note);
	} else {
		draw_legends(l, c, limit);
	}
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
		f.right = l->partial || l->searches ? l->summary : count;
	}
	f.title = buf_str(&title);
	at = frame_draw(c, at, &f);
	return at;
}
