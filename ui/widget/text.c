#include "config.h"

#include "ui/widget/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/regex.h"
#include "ui/widget/filter.h"

#define LINES_MAX 400000 /* maximum number of lines in a text */
#define CUT_NOTE " cut: in a shell, opsdeck diff, proposal show or git show has it all "
#define SIDE_STEP 8 /* columns per horizontal scroll */

void text_init(struct text *t, const struct canvas *measure, int wrap)
{
	*t = (struct text){.measure = measure, .wrap = wrap};
}

void text_clear(struct text *t)
{
	for (size_t i = 0; i < t->line_count; i++) {
		for (size_t k = 0; k < t->lines[i].span_count; k++)
			free(t->lines[i].spans[k].s);
		free(t->lines[i].spans);
	}
	t->line_count = t->seen_count = 0;
	t->column = 0;
	t->indent = 0;
	t->open = false;
}

void text_finish(struct text *t)
{
	text_clear(t);
	free(t->lines);
	*t = (struct text){0};
}

struct text_line *text_last(struct text *t)
{
	if (!t->open && t->line_count < LINES_MAX) {
		*ARR_ADD(t->lines, t->line_count, t->line_cap) = (struct text_line){0};
		t->open = true;
		t->column = 0;
	}
	return &t->lines[t->line_count - 1];
}

void text_break(struct text *t)
{
	text_last(t);
	t->open = false;
	t->column = 0;
}

static void add_span(struct text *t, enum role_id role, const char *s, size_t n, int cells)
{
	struct text_line *line = text_last(t);

	if (t->line_count < LINES_MAX)
		*ARR_ADD(line->spans, line->span_count, line->span_cap) =
			(struct text_span){.role = role, .s = xstrndup(s, n)};
	t->column += cells;
}

void text_to(struct text *t, int column)
{
	text_last(t);
	while (t->column < column) {
		int n = column - t->column < 32 ? column - t->column : 32;

		add_span(t, AS_TEXT, "                                ", (size_t)n, n);
	}
}

static void wrap_line(struct text *t)
{
	enum role_id background = text_last(t)->background;

	text_break(t);
	text_last(t)->background = background;
	text_to(t, t->indent < t->wrap ? t->indent : 0);
	text_last(t)->wrapped = true;
	text_last(t)->indent_spans = text_last(t)->span_count;
}

static void add_row(struct text *t, enum role_id role, const char *s, size_t n)
{
	text_last(t);
	if (t->line_count >= LINES_MAX)
		return;
	while (n) {
		int used = 0;
		size_t take = n;

		if (t->wrap > 0) {
			if (t->column >= t->wrap)
				wrap_line(t);
			take = canvas_take(t->measure, s, n, t->wrap - t->column, &used);
			if (used > t->wrap - t->column && t->column > t->indent) {
				wrap_line(t);
				take = canvas_take(t->measure, s, n, t->wrap - t->column, &used);
			}
		} else {
			used = canvas_cellsn(t->measure, s, n);
		}
		add_span(t, role, s, take, used);
		s += take;
		n -= take;
	}
}

void text_addn(struct text *t, enum role_id role, const char *s, size_t n)
{
	for (;;) {
		const char *newline = n ? memchr(s, '\n', n) : NULL;
		size_t row = newline ? (size_t)(newline - s) : n;

		add_row(t, role, s, row);
		if (!newline)
			return;
		text_break(t);
		s += row + 1;
		n -= row + 1;
		if (!n)
			return;
	}
}

void text_add(struct text *t, enum role_id role, const char *s)
{
	text_addn(t, role, s, strlen(s));
}

void text_addf(struct text *t, enum role_id role, const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *s = NULL;

	va_start(ap, fmt);
	s = xvasprintf(fmt, ap);
	va_end(ap);
	text_add(t, role, s);
}

void text_words(struct text *t, enum role_id role, const char *s)
{
	text_last(t);
	while (*s) {
		size_t word = strcspn(s, " \n"), blanks;
		int cells = canvas_cellsn(t->measure, s, word);

		if (t->wrap > 0 && t->column > t->indent && t->column + cells > t->wrap)
			wrap_line(t);
		add_row(t, role, s, word);
		s += word;
		blanks = strspn(s, " \n");
		text_last(t)->lost_blank = blanks && t->wrap > 0 && t->column >= t->wrap;
		for (size_t i = 0; i < blanks && (t->wrap <= 0 || t->column < t->wrap); i++)
			add_span(t, role, " ", 1, 1);
		s += blanks;
	}
}

void text_column(struct text *t, int column, enum role_id role, const char *s)
{
	text_to(t, column);
	t->indent = column;
	text_words(t, role, s);
	text_break(t);
	t->indent = 0;
}

static void draw_line(
	const struct text *t, const struct text_line *line, struct canvas *c, struct rect at, int y)
{
	int x = at.x - t->left, limit = at.x + at.w;

	for (size_t i = 0; i < line->span_count && x < limit; i++) {
		const char *s = line->spans[i].s;
		int cells = canvas_cells(c, s);

		/* Skip what is scrolled out of view on the left. */
		while (x < at.x && *s) {
			int used;

			s += canvas_take(c, s, strlen(s), 1, &used);
			cells -= used;
			x += used;
		}
		if (cells > 0)
			x = canvas_text(c, x, y, limit, line->spans[i].role, s);
	}
	if (line->background != AS_TEXT)
		canvas_background(c, at.x, y, at.w, line->background);
}

void text_scroll(struct text *t, long rows)
{
	long most = (long)t->line_count - t->height, top = (long)t->top + rows;

	if (top > most)
		top = most;
	t->top = top < 0 ? 0 : (size_t)top;
}

void text_draw(struct text *t, struct canvas *c, struct rect at)
{
	if (t->wrap) /* wrapped text never scrolls sideways */
		t->left = 0;
	t->height = at.h;
	text_scroll(t, 0);
	for (int y = 0; y < at.h && t->top + (size_t)y < t->line_count; y++) {
		struct text_line *line = &t->lines[t->top + (size_t)y];

		if (at.y + y >= c->h || at.w < 1)
			continue;
		draw_line(t, line, c, at, at.y + y);
		t->seen_count += !line->seen;
		line->seen = true;
	}
	if (t->line_count && t->line_count < LINES_MAX && t->seen_count == t->line_count &&
		t->lines[t->line_count - 1].end)
		t->end_seen = true;
}

bool text_unseen(const struct text *t, size_t *first, size_t *last)
{
	size_t i = 0, k;

	while (i < t->line_count && t->lines[i].seen)
		i++;
	for (k = i; k < t->line_count && !t->lines[k].seen;)
		k++;
	*first = i + 1;
	*last = k;
	return i < t->line_count;
}

void text_scroll_to_mark(struct text *t, long step)
{
	for (long i = (long)t->top + step; i >= 0 && i < (long)t->line_count; i += step) {
		if (t->lines[i].mark) {
			t->top = (size_t)i;
			text_scroll(t, 0);
			return;
		}
	}
}

int text_page(const struct text *t)
{
	return t->height > 2 ? t->height - 2 : 1;
}

void text_pan(struct text *t, bool right)
{
	if (right)
		t->left += t->wrap ? 0 : SIDE_STEP;
	else
		t->left = t->left > SIDE_STEP ? t->left - SIDE_STEP : 0;
}

int text_wrap_in(struct rect at)
{
	return at.w > 6 ? at.w - 3 : 4;
}

void text_draw_framed(struct text *t, struct draw *d, struct rect at, struct frame *f)
{
	char place[160] = "";
	size_t shown = at.h > 2 ? (size_t)at.h - 2 : 0;
	struct rect inside;

	t->height = (int)shown;
	text_scroll(t, 0);
	if (t->line_count > shown)
		snprintf(place, sizeof place, "%zu-%zu of %zu%s%s", t->top + 1,
			t->top + shown < t->line_count ? t->top + shown : t->line_count,
			t->line_count, f->right ? " · " : "", f->right ? f->right : "");
	if (place[0] || !f->right)
		f->right = place;
	inside = frame_draw(d->c, at, f);
	text_draw(t, d->c, inside);
	if (t->line_count >= LINES_MAX)
		canvas_fit(d->c, at.x + 2, at.y + at.h - 1, at.x + at.w - 1, AS_WARN, CUT_NOTE);
	if (f->focus)
		d->text = t;
	if (f->focus && d->search)
		text_draw_matches(t, d->search, d->c, inside);
	if (d->c->cursor_y < 0)
		canvas_park(d->c, inside.y);
}

/* ---- searching ---- */

static void add_spans(struct buf *out, const struct text_line *line, size_t first)
{
	for (size_t k = first; k < line->span_count; k++)
		buf_adds(out, line->spans[k].s);
}

size_t text_unwrap(const struct text *t, size_t i, struct buf *out)
{
	do {
		add_spans(out, &t->lines[i], t->lines[i].indent_spans);
		if (t->lines[i].lost_blank)
			buf_addc(out, ' ');
	} while (++i < t->line_count && t->lines[i].wrapped);
	return i;
}

size_t text_search(struct text *t, const struct filter *f, int step, size_t *nth)
{
	struct hit {
		size_t line, nth;
	} first = {0}, last = {0}, best = {0};
	bool visible = t->match > t->top && t->match <= t->top + (size_t)t->height;
	size_t from = step && visible ? t->match : t->top + (step < 0);
	struct buf line = {0};

	for (size_t i = 0, next; f->text && i < t->line_count; i = next) {
		buf_reset(&line);
		next = text_unwrap(t, i, &line);
		if (!filter_matches(f, buf_str(&line)))
			continue;
		last = (struct hit){i + 1, last.nth + 1};
		if (!first.line)
			first = last;
		if (step < 0 ? last.line < from : last.line > from && !best.line)
			best = last;
	}
	buf_finish(&line);
	if (!best.line)
		best = step < 0 ? last : first;
	t->match = best.line;
	*nth = best.nth;
	if (t->match && (t->match <= t->top || t->match >= t->top + (size_t)t->height))
		t->top = t->match > 2 && t->height > 2 ? t->match - 3 : t->match - 1;
	return last.nth;
}

/* Highlight the search matches in `s`, which was drawn in `row` starting at column x. */
static void mark_words(
	const struct filter *f, const char *s, struct canvas *c, struct rect row, int x)
{
	int limit = row.x + row.w, flags = 0;
	regmatch_t m;

	while (x < limit && f->re && regex_search_in(f->re, s, &m, flags) && m.rm_eo > 0) {
		int from = x + canvas_cellsn(c, s, (size_t)m.rm_so);

		x += canvas_cellsn(c, s, (size_t)m.rm_eo);
		for (int i = from < row.x ? row.x : from; i < x && i < limit; i++)
			canvas_background(c, i, row.y, 1, AS_BADGE);
		s += m.rm_eo;
		flags = REG_NOTBOL;
	}
}

void text_draw_matches(
	const struct text *t, const struct filter *f, struct canvas *c, struct rect at)
{
	CLEANUP(buf_finish) struct buf line = {0};

	for (size_t i = t->top; f->text && at.h > 0 && i < t->line_count; i++, at.y++, at.h--) {
		if (i + 1 == t->match) {
			canvas_background(c, at.x, at.y, at.w, AS_SELECTED);
			canvas_cursor(c, at.x, at.y);
		}
		buf_reset(&line);
		add_spans(&line, &t->lines[i], 0);
		if (f->compiled && !f->invert)
			mark_words(f, buf_str(&line), c, at, at.x - t->left);
	}
}
