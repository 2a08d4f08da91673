#include "config.h"

#include "ui/widget/reviewtext.h"

#include <stdio.h>
#include <string.h>

#include "config/proposal/fold_review.h"
#include "config/proposal/review.h"
#include "ui/widget/difftext.h"
#include "ui/widget/step_heading.h"

#define VALUE_COLUMN 10

void reviewtext_value(struct text *t, const struct review_line *l)
{
	if (l->state)
		text_addf(t, state_role(l->state), "%s ",
			finding_state_sign(l->state, t->measure->ascii));
	t->indent = t->column;
	text_words(t, l->type == REVIEW_DETAIL ? AS_DIM : AS_TEXT, review_value(l));
}

/* Add the "name: value" line i and any text after it. Return the number of lines consumed. */
static size_t add_pair(struct text *t, const struct review *v, size_t i, int64_t now_ms)
{
	const struct review_line *l = &v->lines[i];
	size_t name = (size_t)(review_value(l) - l->text), used = 1;
	CLEANUP_FREE char *local = l->live && now_ms ? localize_times(l->text, now_ms) : NULL;
	struct review_line shown = *l;

	text_add(t, AS_TEXT, " ");
	if (!i || l[-1].type != l->type || strncmp(l[-1].text, l->text, name) != 0)
		text_addn(t, l->type == REVIEW_KEY ? AS_TITLE_FOCUS : AS_DIM, l->text, name - 1);
	text_add(t, AS_TEXT, " ");
	text_to(t, VALUE_COLUMN);
	shown.text = local ? local : l->text;
	reviewtext_value(t, &shown);
	for (; i + used < v->line_count && l[used].type == REVIEW_TEXT; used++) {
		if (used > 1)
			text_break(t);
		text_to(t, used > 1 ? VALUE_COLUMN : t->column + (t->column < t->wrap));
		text_words(t, AS_TEXT, l[used].text);
	}
	text_break(t);
	t->indent = 0;
	return used;
}

static void add_counts(struct text *t, const struct review_line *l, const struct review_line *end)
{
	size_t added = 0, removed = 0;
	char counts[64];

	for (l++; l < end && l->type != REVIEW_HEAD; l++) {
		added += l->type == REVIEW_ADDED;
		removed += l->type == REVIEW_REMOVED;
	}
	snprintf(counts, sizeof counts, "  +%zu -%zu", added, removed);
	if (added + removed > 2)
		text_words(t, AS_DIM, counts);
}

/* Add the review's heading at line i, with a note if there is room. Return the lines consumed. */
static size_t add_head(struct text *t, const struct review *v, size_t i, bool is_exact)
{
	const struct review_line *l = &v->lines[i];
	CLEANUP_FREE char *words = is_exact ? NULL : step_heading(l->text);
	bool joins;

	text_last(t)->mark = true;
	text_add(t, AS_HEAD, "── ");
	t->indent = t->column;
	text_words(t, AS_HEAD, words ? words : l->text);
	add_counts(t, l, v->lines + v->line_count);
	joins = i + 1 < v->line_count && l[1].type == REVIEW_NOTE &&
		t->column + 2 + canvas_cells(t->measure, l[1].text) <= t->wrap;
	if (joins)
		text_addf(t, AS_DIM, "  %s", l[1].text);
	text_break(t);
	t->indent = 0;
	return 1 + joins;
}

/* Add the diff that starts at line i of the review, and return the diff's number of lines. Unless
 * `roomy`, omit a leading marker for hidden unchanged lines. */
static size_t add_diff(struct text *t, const struct review *v, size_t i, bool sides, bool roomy)
{
	const struct review_line *l = &v->lines[i];
	size_t n = 1, skip;

	while (i + n < v->line_count && (review_is_content(&l[n]) || l[n].type == REVIEW_FOLD))
		n++;
	skip = !roomy && n > 1 && l->type == REVIEW_FOLD;
	difftext_review(t, l + skip, n - skip, sides);
	return n;
}

static size_t add_line(struct text *t, const struct review_line *l)
{
	bool warns = l->type == REVIEW_WARN;

	text_add(t, AS_WARN, warns ? " ! " : l->type == REVIEW_END ? " " : "   ");
	t->indent = t->column;
	text_words(t, warns ? AS_WARN : l->type == REVIEW_TEXT ? AS_TEXT : AS_DIM, l->text);
	text_last(t)->end = l->type == REVIEW_END;
	text_break(t);
	t->indent = 0;
	return 1;
}

/* Add the review with `context` lines around changes. Return true if any lines are folded. */
static bool add_folded(
	struct text *t, const struct review *whole, const struct reviewtext *how, int context)
{
	CLEANUP(review_finish) struct review v = {0};
	bool roomy = context != 1, folds = false;

	review_fold(&v, whole, context);
	for (size_t i = 0; i < v.line_count; i++)
		folds = folds || v.lines[i].type == REVIEW_FOLD;
	for (size_t i = 0, used; i < v.line_count; i += used) {
		const struct review_line *l = &v.lines[i];

		used = 1;
		if (l->type == REVIEW_TITLE || (l->type == REVIEW_DETAIL && !how->details))
			continue;
		if (l->type == REVIEW_HEAD ? roomy && t->line_count
					   : i && l->type == REVIEW_DETAIL && l[-1].type != l->type)
			text_break(t);
		if (review_is_content(l) || l->type == REVIEW_FOLD)
			used = add_diff(t, &v, i, how->sides, roomy);
		else if (review_value(l))
			used = add_pair(t, &v, i, how->now_ms);
		else
			used = l->type == REVIEW_HEAD ? add_head(t, &v, i, how->details)
						      : add_line(t, l);
	}
	return folds;
}

/* Count the rows needed to show the first added or removed line and the row after it. */
static size_t rows_to_change(const struct text *t)
{
	for (size_t i = 0; i < t->line_count; i++)
		for (size_t k = 0; k < t->lines[i].span_count; k++)
			if (t->lines[i].spans[k].role == AS_ADDED ||
				t->lines[i].spans[k].role == AS_REMOVED)
				return i + 2;
	return 0;
}

/* The largest diff context with which the review, or else its first change, fits the screen. */
static int fitting_context(
	const struct text *t, const struct review *v, const struct reviewtext *how)
{
	CLEANUP(text_finish) struct text trial = {0};
	size_t rows = (size_t)how->rows;
	int shows_change = 1;

	text_init(&trial, t->measure, t->wrap);
	for (int context = FOLD_CONTEXT; context > 0; context--) {
		text_clear(&trial);
		add_folded(&trial, v, how, context);
		if (t->line_count + trial.line_count <= rows)
			return context;
		if (context > shows_change && t->line_count + rows_to_change(&trial) <= rows)
			shows_change = context;
		if (shows_change > 1 && trial.line_count > 3 * rows)
			break;
	}
	return shows_change;
}

bool reviewtext_add(struct text *t, const struct review *v, const struct reviewtext *how)
{
	if (how->unfolded)
		return add_folded(t, v, how, -1);
	return add_folded(t, v, how, how->rows > 0 ? fitting_context(t, v, how) : FOLD_CONTEXT);
}
