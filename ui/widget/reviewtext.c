#include "config.h"

#include "ui/widget/reviewtext.h"

#include <string.h>

#include "ui/widget/difftext.h"

#define VALUE_COLUMN 11

/* A line "policy TAB typed, rule 7": the name in one column, the value in the next. */
static void add_pair(struct text *t, const char *line)
{
	const char *tab = strchr(line, '\t');

	if (!tab) {
		text_addf(t, AS_TEXT, " %s\n", line);
		return;
	}
	text_add(t, AS_TEXT, " ");
	text_addn(t, AS_DIM, line, (size_t)(tab - line));
	text_add(t, AS_DIM, " ");
	text_column(t, VALUE_COLUMN, AS_TEXT, tab + 1);
}

static void add_line(struct text *t, const struct review_line *l)
{
	static const enum role_id roles[REVIEW_KIND_COUNT] = {[REVIEW_TITLE] = AS_STRONG,
		[REVIEW_HEAD] = AS_HEAD,
		[REVIEW_NOTE] = AS_DIM,
		[REVIEW_TEXT] = AS_TEXT,
		[REVIEW_WARN] = AS_WARN,
		[REVIEW_END] = AS_DIM};
	int indent =
		l->kind == REVIEW_TEXT || l->kind == REVIEW_NOTE || l->kind == REVIEW_WARN ? 3 : 1;

	if (l->kind == REVIEW_HEAD) {
		text_break(t);
		text_last(t)->mark = true;
		text_add(t, AS_HEAD, "── ");
	} else if (l->kind == REVIEW_WARN) {
		text_add(t, AS_WARN, " ! ");
	} else {
		text_to(t, indent);
	}
	t->indent = indent;
	text_words(t, roles[l->kind], l->text ? l->text : "");
	text_last(t)->end = l->kind == REVIEW_END;
	text_break(t);
	t->indent = 0;
}

static bool is_diff(const struct review_line *l)
{
	return l->kind == REVIEW_SAME || l->kind == REVIEW_REMOVED || l->kind == REVIEW_ADDED;
}

void reviewtext_add(struct text *t, const struct review *v, bool sides)
{
	for (size_t i = 0; i < v->line_count;) {
		size_t end = i;

		while (end < v->line_count && is_diff(&v->lines[end]))
			end++;
		if (end > i) {
			difftext_review(t, v->lines + i, end - i, sides);
			i = end;
			if (i < v->line_count && v->lines[i].kind == REVIEW_KEY)
				text_break(t);
		} else if (v->lines[i].kind == REVIEW_KEY) {
			add_pair(t, v->lines[i++].text);
		} else {
			add_line(t, &v->lines[i++]);
		}
	}
}
