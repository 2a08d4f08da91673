/*
 * A text field: one line (a command, a name) or several (a reason).
 */
#ifndef OPSDECK_UI_WIDGET_FIELD_H
#define OPSDECK_UI_WIDGET_FIELD_H

#include <stddef.h>
#include <stdint.h>

#include "ui/term/canvas.h"

struct field {
	char *text; /* the field's text, or NULL if the field is empty */
	size_t len, cap;
	size_t cursor; /* the cursor's byte offset, always at the start of a code point */
	bool multiline;
	size_t top; /* index of the first visible row */
};

#define FIELD_MAX 8192 /* maximum bytes in a text field; further input is ignored */

void field_finish(struct field *f);
void field_set(struct field *f, const char *text);
const char *field_text(const struct field *f);
/* Handle a key: text, arrows, home, end, enter (if multiline), and the usual ones that delete.
 * Return false for any other. */
bool field_key(struct field *f, int32_t key);
/* Insert text. Newlines become blanks unless `multiline`; other control characters are dropped. */
void field_paste(struct field *f, const char *text, size_t n);
/* Draw the text, wrapped, and place the cursor in it if `focus`. */
void field_draw(struct field *f, struct canvas *c, struct rect at, bool focus);

#endif
