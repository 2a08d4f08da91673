/* Handles what editors do to a text without showing it. */
#ifndef OPSDECK_BASE_TEXT_H
#define OPSDECK_BASE_TEXT_H

#include <stddef.h>

#include "base/err.h"

struct buf;

/* Return the length of the UTF-8 byte order mark at the start of the text: 3 or 0. */
size_t text_bom(const char *s, size_t n);
/* Remove a byte order mark, and turn each CRLF into a newline. */
void text_make_plain(struct buf *text);
/* ERR_INPUT unless the text is valid UTF-8. The message begins with `name` and the line. */
int text_check_utf8(const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;

#endif
