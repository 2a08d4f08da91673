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

static void add_line(struct text *t, const struct view_line *l)
{
	static const enum role_id roles[VIEW_KIND_COUNT] = {[VIEW_TITLE] = AS_STRONG,
		[VIEW_HEAD] = AS_HEAD,
		[VIEW_NOTE] = AS_DIM,
		[VIEW_TEXT] = AS_TEXT,
		[VIEW_WARN] = AS_WARN,
		[VIEW_END] = AS_DIM};
	int indent = l->kind == VIEW_TEXT || l->kind == VIEW_NOTE || l->kind == VIEW_WARN ? 3 : 1;

	if (l->kind == VIEW_HEAD) {
		text_break(t);
		text_last(t)->mark = true;
		text_add(t, AS_HEAD, "── ");
	} else if (l->kind == VIEW_WARN) {
		text_add(t, AS_WARN, " ! ");
	} else {
		text_to(t, indent);
	}
	t->indent = indent;
	text_words(t, roles[l->kind], l->text ? l->text : "");
	text_last(t)->end = l->kind == VIEW_END;
	text_break(t);
	t->indent = 0;
}

static bool is_diff(const struct view_line *l)
{
	return l->kind == VIEW_SAME || l->kind == VIEW_REMOVED || l->kind == VIEW_ADDED;
}

void reviewtext_add(struct text *t, const struct view *v, bool sides)
{
	for (size_t i = 0; i < v->line_count;) {
		size_t end = i;

		while (end < v->line_count && is_diff(&v->lines[end]))
			end++;
		if (end > i) {
			difftext_view(t, v->lines + i, end - i, sides);
			i = end;
			if (i < v->line_count && v->lines[i].kind == VIEW_KEY)
				text_break(t);
		} else if (v->lines[i].kind == VIEW_KEY) {
			add_pair(t, v->lines[i++].text);
		} else {
			add_line(t, &v->lines[i++]);
		}
	}
}
