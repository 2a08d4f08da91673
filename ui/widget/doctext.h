/*
 * Documents as styled text: Markdown, and plain text as it is.
 */
#ifndef OPSDECK_UI_WIDGET_DOCTEXT_H
#define OPSDECK_UI_WIDGET_DOCTEXT_H

#include <stddef.h>

#include "ui/widget/text.h"

struct markdown;

/* The range of displayed rows, [first, end), that one line of Markdown occupies. */
struct doctext_place {
	size_t first, end;
};

/* Add parsed Markdown. `places` is NULL, or receives the rows of each Markdown line; a line of a
 * table gets the rows of the whole table. */
void doctext_add(struct text *t, const struct markdown *m, struct doctext_place *places);
/* Text that is not valid Markdown is shown as it is. */
void doctext_markdown(struct text *t, const char *markdown, size_t n);
/* Add plain text at the text's indent, with tabs expanded; long lines are cut anywhere. */
void doctext_plain(struct text *t, const char *s, size_t n);
/* Like doctext_plain, but wrapped between words. */
void doctext_prose(struct text *t, const char *s, size_t n);

#endif
