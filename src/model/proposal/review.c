#include "config.h"

#include "model/proposal/review.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/names.h"

static const char *const types[REVIEW_TYPE_COUNT] = {
	[REVIEW_TITLE] = "title",
	[REVIEW_KEY] = "key",
	[REVIEW_DETAIL] = "detail",
	[REVIEW_HEAD] = "head",
	[REVIEW_SAME] = "same",
	[REVIEW_REMOVED] = "removed",
	[REVIEW_ADDED] = "added",
	[REVIEW_NOTE] = "note",
	[REVIEW_TEXT] = "text",
	[REVIEW_WARN] = "warn",
	[REVIEW_END] = "end",
	[REVIEW_FOLD] = "fold",
};
NAMES_DEFINE(review_type, types)

void review_finish(struct review *v)
{
	for (size_t i = 0; i < v->line_count; i++) {
		free(v->lines[i].text);
		free(v->lines[i].code);
		strmap_finish(&v->lines[i].fields);
	}
	free(v->lines);
	*v = (struct review){0};
}

void review_add(struct review *v, enum review_type type, const char *text)
{
	review_addn(v, type, 0, 0, text, strlen(text));
}

void review_addn(
	struct review *v, enum review_type type, int old_no, int new_no, const char *text, size_t n)
{
	struct review_line *l = ARR_ADD(v->lines, v->line_count, v->line_cap);

	*l = (struct review_line){
		.type = type, .old_no = old_no, .new_no = new_no, .text = xstrndup(text, n)};
}

void review_copy_line(struct review *v, const struct review_line *l)
{
	review_addn(v, l->type, l->old_no, l->new_no, l->text, strlen(l->text));
	review_last(v)->state = l->state;
	review_last(v)->live = l->live;
	review_last(v)->foldable = l->foldable;
	review_set_code(v, l->code, &l->fields);
}

void review_set_code(struct review *v, const char *code, const struct strmap *fields)
{
	str_set(&review_last(v)->code, code);
	if (fields)
		strmap_copy(&review_last(v)->fields, fields);
}

struct review_line *review_last(struct review *v)
{
	return &v->lines[v->line_count - 1];
}

bool review_is_content(const struct review_line *l)
{
	return l->type == REVIEW_SAME || l->type == REVIEW_REMOVED || l->type == REVIEW_ADDED;
}

bool review_is_of_step(const struct review_line *l)
{
	return review_is_content(l) || l->type == REVIEW_NOTE || l->type == REVIEW_WARN ||
	       l->type == REVIEW_FOLD;
}

void review_addf(struct review *v, enum review_type type, enum safe_mode mode, const char *fmt, ...)
{
	CLEANUP(buf_finish) struct buf text = {0}, safe = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vaddf(&text, fmt, ap);
	va_end(ap);
	safe_text(&safe, buf_str(&text), text.len, mode);
	review_add(v, type, buf_str(&safe));
}
