/* Searching in a text. */
#include "config.h"

#include <regex.h>

#include "ui/widget/filter.h"
#include "ui/widget/text.h"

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

/* `row` is one line of the screen, and `s` begins at its column x. */
static void mark_words(
	const struct filter *f, const char *s, struct canvas *c, struct rect row, int x)
{
	int limit = row.x + row.w, flags = 0;
	regmatch_t m;

	while (x < limit && regexec(&f->re, s, 1, &m, flags) == 0 && m.rm_eo > 0) {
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
