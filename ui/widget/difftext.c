#include "config.h"

#include "ui/widget/difftext.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "ui/widget/diffwords.h"

#define LOOK_AHEAD 8   /* candidates tried when pairing a removed with an added line */
#define SIDES_LEAST 48 /* minimum width for a side-by-side diff */

/* A line of a diff or of a review. */
struct diff_row {
	enum diff_type type;
	int old_no, new_no;
	const char *s;
	size_t gap;	     /* number of hidden unchanged lines that the row stands for, or 0 */
	const char *partner; /* the other version of a changed line, or NULL */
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

static bool is_change(const struct diff_row *l)
{
	return l->type == DIFF_REMOVED || l->type == DIFF_ADDED;
}

/* One hunk of a diff: removed lines, and the added lines that follow them. */
struct hunk {
	struct diff_row *old, *new;
	size_t removed, added;
};

static struct hunk hunk_at(struct diff_row *lines, size_t n)
{
	struct hunk h = {.old = lines};

	while (h.removed < n && lines[h.removed].type == DIFF_REMOVED)
		h.removed++;
	h.new = lines + h.removed;
	while (h.removed + h.added < n && h.new[h.added].type == DIFF_ADDED)
		h.added++;
	return h;
}

/* Pair each removed line of a hunk with the most similar added line, or vice versa, in order. */
static void pair_up(const struct hunk *h)
{
	bool grows = h->added > h->removed;
	struct diff_row *few = grows ? h->old : h->new, *many = grows ? h->new : h->old;
	size_t n = grows ? h->removed : h->added, spare = h->removed + h->added - 2 * n;

	for (size_t i = 0; i < n; i++) {
		size_t best = 0;

		for (size_t k = 1; k <= spare && k < LOOK_AHEAD; k++)
			if (diffwords_likeness(few[i].s, many[k].s) >
				diffwords_likeness(few[i].s, many[best].s))
				best = k;
		few[i].partner = many[best].s;
		many[best].partner = few[i].s;
		many += best + 1;
		spare -= best;
	}
}

static enum role_id line_role(enum diff_type k, bool word)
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
	case DIFF_TYPE_COUNT:
		break;
	}
	return AS_TEXT;
}

static size_t trimmed_length(const char *s)
{
	size_t n = strlen(s);

	while (n && (s[n - 1] == ' ' || s[n - 1] == '\t'))
		n--;
	return n;
}

/* Append part of a diff line. Wrapping between words is easier to read, but may drop blanks. */
static void add_run(struct text *t, enum role_id role, const char *s, size_t n, bool between_words)
{
	CLEANUP_FREE char *run = xstrndup(s, n);

	if (between_words)
		text_words(t, role, run);
	else
		text_add(t, role, run);
}

/* Add a diff line's text, with tabs expanded to 8 columns and significant spaces shown as dots. */
static void add_content(struct text *t, const struct diff_row *l, const struct difftext *how)
{
	/* Spaces from this offset on are drawn as dots. */
	size_t trimmed = how->spaces ? 0 : trimmed_length(l->s);
	CLEANUP_FREE bool *changed = l->partner ? diffwords_mark(l->s, l->partner) : NULL;
	int start = t->column;

	for (size_t i = 0, end; l->s[i]; i = end) {
		bool word = changed && changed[i];
		bool tab = l->s[i] == '\t', dot = l->s[i] == ' ' && i >= trimmed;
		enum role_id role = line_role(l->type, word);
		int column = t->column - start;

		for (end = i + 1; !tab && l->s[end] && l->s[end] != '\t'; end++) {
			if ((changed && changed[end]) != word ||
				(l->s[end] == ' ' && end >= trimmed) != dot)
				break;
		}
		if (!tab && !dot)
			add_run(t, role, l->s + i, end - i, how->sides && !word);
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
		text_addf(t, AS_LINE_NO, " %*d", width, no);
	else
		text_addf(t, AS_LINE_NO, " %*s", width, "");
}

static void add_signed(struct text *t, const struct diff_row *l, const struct difftext *how)
{
	const char *sign = l->type == DIFF_REMOVED ? "−" : l->type == DIFF_ADDED ? "+" : " ";

	text_addf(t, line_role(l->type, false), " %s ", sign);
	t->indent = t->column;
	add_content(t, l, how);
	text_break(t);
	t->indent = 0;
}

static void add_unified(
	struct text *t, const struct diff_row *l, int width, const struct difftext *how)
{
	add_number(t, width, l->type == DIFF_ADDED ? 0 : l->old_no);
	add_number(t, width, l->type == DIFF_REMOVED ? 0 : l->new_no);
	add_signed(t, l, how);
}

static void copy_line(struct text *t, const struct text *from, size_t i)
{
	for (size_t k = 0; i < from->line_count && k < from->lines[i].span_count; k++)
		text_add(t, from->lines[i].spans[k].role, from->lines[i].spans[k].s);
}

/* Add an old and a new line side by side, each wrapped in its half. Either may be NULL. */
static void add_sides(struct text *t, const struct diff_row *old, const struct diff_row *new,
	int width, const struct difftext *how)
{
	int half = (t->wrap - 2) / 2;
	CLEANUP(text_finish) struct text left = {0}, right = {0};

	text_init(&left, t->measure, half);
	text_init(&right, t->measure, half);
	if (old) {
		add_number(&left, width, old->old_no);
		add_signed(&left, old, how);
	}
	if (new) {
		add_number(&right, width, new->new_no);
		add_signed(&right, new, how);
	}
	for (size_t i = 0; i < left.line_count || i < right.line_count; i++) {
		copy_line(t, &left, i);
		text_to(t, half + 1);
		text_add(t, AS_FRAME, "│");
		copy_line(t, &right, i);
		text_break(t);
	}
}

/* Add a hunk of a diff to the text, and return the number of lines in the hunk. */
static size_t add_hunk(struct text *t, struct hunk h, int width, const struct difftext *how)
{
	pair_up(&h);
	text_last(t)->mark = true;
	for (size_t i = 0; !how->sides && i < h.removed + h.added; i++)
		add_unified(t, &h.old[i], width, how);
	for (size_t i = 0, k = 0; how->sides && (i < h.removed || k < h.added);) {
		if (i < h.removed && !h.old[i].partner)
			add_sides(t, &h.old[i++], NULL, width, how);
		else if (!h.new[k].partner)
			add_sides(t, NULL, &h.new[k++], width, how);
		else
			add_sides(t, &h.old[i++], &h.new[k++], width, how);
	}
	return h.removed + h.added;
}

/* True if a change is at most `context` lines away from line i. */
static bool near_change(const struct diff_row *lines, size_t n, size_t i, int context)
{
	size_t distance = (size_t)context;

	for (size_t k = i > distance ? i - distance : 0; k < n && k <= i + distance; k++) {
		if (is_change(&lines[k]))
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
	struct difftext fitting = *how;

	fitting.sides = how->sides && t->wrap >= SIDES_LEAST;
	how = &fitting;
	for (size_t i = 0; i < n; i++) {
		most = lines[i].old_no > most ? lines[i].old_no : most;
		most = lines[i].new_no > most ? lines[i].new_no : most;
	}
	width = number_width(most);
	for (size_t i = 0; i < n; i++) {
		struct diff_row *l = &lines[i];

		if (l->gap || (l->type == DIFF_SAME && how->context >= 0 &&
				      !near_change(lines, n, i, how->context))) {
			hidden += l->gap ? l->gap : 1;
			continue;
		}
		add_hidden(t, &hidden, width);
		if (is_change(l))
			i += add_hunk(t, hunk_at(l, n - i), width, how) - 1;
		else if (l->type != DIFF_SAME)
			text_addf(t, line_role(l->type, false), "%s%s\n",
				l->type == DIFF_FILE ? "── " : "   ", l->s);
		else if (how->sides)
			add_sides(t, l, l, width, how);
		else
			add_unified(t, l, width, how);
	}
	add_hidden(t, &hidden, width);
}

void difftext_add(struct text *t, const struct diff *d, const struct difftext *how)
{
	CLEANUP_FREE struct diff_row *lines = xcalloc(d->line_count + 1, sizeof *lines);

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *from = &d->lines[i];

		lines[i] = (struct diff_row){.type = from->type,
			.old_no = from->old_no,
			.new_no = from->new_no,
			.s = from->text ? from->text : "",
			.gap = from->gap && from->type == DIFF_NOTE ? strtoul(from->text, NULL, 10)
								    : 0};
	}
	add_rows(t, lines, d->line_count, how);
}

void difftext_review(struct text *t, const struct review_line *from, size_t n, bool sides)
{
	CLEANUP_FREE struct diff_row *lines = xcalloc(n + 1, sizeof *lines);
	struct difftext how = {.context = -1, .sides = sides};

	for (size_t i = 0; i < n; i++)
		lines[i] = (struct diff_row){.type = from[i].type == REVIEW_REMOVED ? DIFF_REMOVED
						     : from[i].type == REVIEW_ADDED ? DIFF_ADDED
										    : DIFF_SAME,
			.old_no = from[i].old_no,
			.new_no = from[i].new_no,
			.s = from[i].text ? from[i].text : "",
			.gap = from[i].type == REVIEW_FOLD ? strtoul(from[i].text, NULL, 10) : 0};
	add_rows(t, lines, n, &how);
}

struct diff *difftext_read(const struct finding *f)
{
	struct diff *diff;

	if (f->condition == CONDITION_CHECKING)
		return NULL;
	diff = diff_from_json(f->diff);
	if (diff)
		diff_make_absolute(diff);
	return diff;
}

void difftext_path(struct text *t, const struct doc *path, const struct difftext *how)
{
	struct diff *diff = NULL;
	struct err e;

	text_last(t)->mark = true;
	text_addf(t, AS_HEAD, "── %s", doc_get_str(path, "path", "?"));
	text_addf(t, AS_DIM, "  %s\n", doc_get_str(path, "status", ""));
	if (diff_from_doc(&diff, doc_get(path, "diff"), &e) < 0) {
		text_addf(t, AS_WARN, "   %s\n", e.msg);
	} else {
		difftext_add(t, diff, how);
		diff_free(diff);
	}
	text_break(t);
}

void difftext_act(struct difftext *how, enum action_id action)
{
	if (action == DO_MORE)
		how->context = how->context < 0 || how->context > 20 ? -1 : how->context * 2 + 1;
	else if (action == DO_LESS)
		how->context = how->context < 0 ? 31 : how->context / 2;
	else if (action == DO_SPACES)
		how->spaces = !how->spaces;
	else if (action == DO_SIDES)
		how->sides = !how->sides;
	else if (action == DO_WRAP)
		how->cut = !how->cut;
}

int difftext_wrap(const struct difftext *how, struct rect at)
{
	return how->cut && !how->sides ? 0 : text_wrap_in(at);
}

void difftext_status(struct buf *out, const struct difftext *how)
{
	if (how->context < 0)
		buf_adds(out, "all lines are shown");
	else
		buf_addf(out, "%d line%s around each change", how->context,
			how->context == 1 ? "" : "s");
	buf_adds(out, how->sides ? ", side by side" : how->cut ? ", long lines cut" : "");
	buf_adds(out, how->spaces ? ", spaces and tabs visible" : "");
}
