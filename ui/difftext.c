#include "config.h"

#include "ui/difftext.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/safe.h"
#include "codec/doc.h"
#include "codec/json.h"

/* A line of a diff or of a canonical view. */
struct diff_row {
	enum diff_kind kind;
	int old_no, new_no;
	const char *s;
	size_t from, to; /* bytes to highlight; none if equal */
};

/* Columns for line numbers up to n, at least 3. */
static int number_width(int n)
{
	int d = 1;

	while (n >= 10) {
		n /= 10;
		d++;
	}
	return d < 3 ? 3 : d;
}

static bool starts_char(const char *s, size_t i)
{
	return ((unsigned char)s[i] & 0xc0) != 0x80;
}

/* Highlight what lies between the common start and the common end of two lines. */
static void mark_words(struct diff_row *a, struct diff_row *b)
{
	size_t na = strlen(a->s), nb = strlen(b->s), head = 0, tail = 0;

	while (head < na && head < nb && a->s[head] == b->s[head])
		head++;
	while (head && !(starts_char(a->s, head) && starts_char(b->s, head)))
		head--;
	while (tail < na - head && tail < nb - head && a->s[na - 1 - tail] == b->s[nb - 1 - tail])
		tail++;
	while (tail && !starts_char(a->s, na - tail))
		tail--;
	if (head + tail < 3) /* too little in common to highlight a part */
		return;
	a->from = b->from = head;
	a->to = na - tail;
	b->to = nb - tail;
}

/* Compare removed lines with the added ones after them, if there are as many of both. */
static void pair_up(struct diff_row *lines, size_t n)
{
	for (size_t i = 0; i < n;) {
		size_t removed = 0, added = 0;

		while (i + removed < n && lines[i + removed].kind == DIFF_REMOVED)
			removed++;
		while (removed && i + removed + added < n &&
			lines[i + removed + added].kind == DIFF_ADDED)
			added++;
		for (size_t k = 0; removed == added && k < removed; k++)
			mark_words(&lines[i + k], &lines[i + removed + k]);
		i += removed + added ? removed + added : 1;
	}
}

static enum role_id line_role(enum diff_kind k, bool word)
{
	switch (k) {
	case DIFF_REMOVED:
		return word ? AS_REMOVED_WORD : AS_REMOVED;
	case DIFF_ADDED:
		return word ? AS_ADDED_WORD : AS_ADDED;
	case DIFF_FILE:
		return AS_HEAD;
	case DIFF_NOTE:
		return AS_DIM;
	case DIFF_SAME:
	case DIFF_KIND_COUNT:
		break;
	}
	return AS_TEXT;
}

/* Length of a line without the white space at its end. */
static size_t trimmed_length(const char *s)
{
	size_t n = strlen(s);

	while (n && (s[n - 1] == ' ' || s[n - 1] == '\t'))
		n--;
	return n;
}

/* Add the line itself: tabs reach to the next multiple of 8 columns, visible spaces are dots. */
static void add_content(struct text *t, const struct diff_row *l, bool spaces)
{
	size_t trimmed = spaces ? 0 : trimmed_length(l->s); /* spaces from here on are visible */
	int start = t->column;

	for (size_t i = 0, end; l->s[i]; i = end) {
		bool word = i >= l->from && i < l->to;
		bool tab = l->s[i] == '\t', dot = l->s[i] == ' ' && i >= trimmed;
		enum role_id role = line_role(l->kind, word);
		int column = t->column - start;

		for (end = i + 1; !tab && l->s[end] && l->s[end] != '\t'; end++) {
			if ((end >= l->from && end < l->to) != word ||
				(l->s[end] == ' ' && end >= trimmed) != dot)
				break;
		}
		if (!tab && !dot)
			text_addn(t, role, l->s + i, end - i);
		for (size_t k = i; dot && k < end; k++)
			text_add(t, word ? role : AS_SPACE, "·");
		if (tab) {
			text_add(t, word ? role : AS_SPACE, "→");
			while (++column % 8)
				text_add(t, AS_SPACE, " ");
		}
	}
}

static void add_number(struct text *t, int width, int no)
{
	if (no > 0)
		text_addf(t, AS_LINE_NO, "%*d", width, no);
	else
		text_addf(t, AS_LINE_NO, "%*s", width, "");
}

static void add_line(struct text *t, const struct diff_row *l, int width, bool spaces)
{
	const char *sign = l->kind == DIFF_REMOVED ? "−" : l->kind == DIFF_ADDED ? "+" : " ";

	text_add(t, AS_TEXT, " ");
	add_number(t, width, l->kind == DIFF_ADDED ? 0 : l->old_no);
	text_add(t, AS_TEXT, " ");
	add_number(t, width, l->kind == DIFF_REMOVED ? 0 : l->new_no);
	text_addf(t, line_role(l->kind, false), " %s ", sign);
	t->indent = 2 * width + 6;
	add_content(t, l, spaces);
	text_break(t);
	t->indent = 0;
}

/* True if a change is at most `context` lines away from line i. */
static bool near_change(const struct diff_row *lines, size_t n, size_t i, int context)
{
	size_t distance = (size_t)context;

	for (size_t k = i > distance ? i - distance : 0; k < n && k <= i + distance; k++) {
		if (lines[k].kind == DIFF_REMOVED || lines[k].kind == DIFF_ADDED)
			return true;
	}
	return false;
}

static void add_hidden(struct text *t, size_t *hidden, int width)
{
	if (!*hidden)
		return;
	text_addf(t, AS_DIM, " %*s  %zu unchanged line%s\n", 2 * width, "", *hidden,
		*hidden == 1 ? "" : "s");
	*hidden = 0;
}

static void add_rows(struct text *t, struct diff_row *lines, size_t n, const struct difftext *how)
{
	int most = 0, width;
	size_t hidden = 0;
	bool in_change = false;

	for (size_t i = 0; i < n; i++) {
		most = lines[i].old_no > most ? lines[i].old_no : most;
		most = lines[i].new_no > most ? lines[i].new_no : most;
	}
	width = number_width(most);
	pair_up(lines, n);
	for (size_t i = 0; i < n; i++) {
		bool change = lines[i].kind == DIFF_REMOVED || lines[i].kind == DIFF_ADDED;

		if (lines[i].kind == DIFF_SAME && how->context >= 0 &&
			!near_change(lines, n, i, how->context)) {
			hidden++;
			in_change = false;
			continue;
		}
		add_hidden(t, &hidden, width);
		if (change && !in_change)
			text_last(t)->mark = true;
		in_change = change;
		if (lines[i].kind == DIFF_FILE || lines[i].kind == DIFF_NOTE) {
			text_addf(t, line_role(lines[i].kind, false), "%s%s\n",
				lines[i].kind == DIFF_FILE ? "── " : "   ", lines[i].s);
		} else {
			add_line(t, &lines[i], width, how->spaces);
		}
	}
	add_hidden(t, &hidden, width);
}

void difftext_add(struct text *t, const struct diff *d, const struct difftext *how)
{
	struct diff_row *lines = xcalloc(d->line_count + 1, sizeof *lines);

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *from = &d->lines[i];

		lines[i] = (struct diff_row){.kind = from->kind,
			.old_no = from->old_no,
			.new_no = from->new_no,
			.s = from->text ? from->text : ""};
	}
	add_rows(t, lines, d->line_count, how);
	free(lines);
}

void difftext_view(struct text *t, const struct view_line *from, size_t n)
{
	struct diff_row *lines = xcalloc(n + 1, sizeof *lines);
	struct difftext how = {.context = -1};

	for (size_t i = 0; i < n; i++)
		lines[i] = (struct diff_row){.kind = from[i].kind == VIEW_REMOVED ? DIFF_REMOVED
						     : from[i].kind == VIEW_ADDED ? DIFF_ADDED
										  : DIFF_SAME,
			.old_no = from[i].old_no,
			.new_no = from[i].new_no,
			.s = from[i].text ? from[i].text : ""};
	add_rows(t, lines, n, &how);
	free(lines);
}

struct diff *difftext_read(const struct finding *f)
{
	struct diff *diff;
	struct doc *d;
	struct err e;

	if (!f->diff || f->condition == CONDITION_CHECKING ||
		json_read(&d, f->diff, strlen(f->diff), "diff", &e) < 0)
		return NULL;
	if (diff_from_doc(&diff, d, &e) < 0)
		diff = NULL;
	doc_free(d);
	return diff;
}
