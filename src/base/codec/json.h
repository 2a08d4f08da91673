/* Parses JSON into a tree of values (struct doc), and back. Only this module uses jansson. */
#ifndef OPSDECK_BASE_CODEC_JSON_H
#define OPSDECK_BASE_CODEC_JSON_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct doc;

/* Parse JSON. Refuses duplicate keys and more than 64 levels. Integers beyond int64 become reals.
 * `name` is for errors ("proposal.json"). Caller frees. On failure (ERR_INPUT) *out is NULL. */
int json_read(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;
/* Like json_read, for JSON that other programs wrote: if a key is repeated, keep its last value, as
 * jq does. */
int json_read_foreign(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;
/* Read JSON that opsdeck wrote itself. Return NULL if `text` is NULL or invalid. Caller frees. */
struct doc *json_parse(const char *text);

/* Write compact JSON on one line. Invalid UTF-8 becomes U+FFFD. */
void json_write(struct buf *out, const struct doc *d);
/* Like json_write, with sorted keys, for hashing. */
void json_write_canonical(struct buf *out, const struct doc *d);
/* Write indented JSON, with a final newline. */
void json_write_pretty(struct buf *out, const struct doc *d);
/* The same for a value that is nested this deep, without the newline. */
void json_write_nested(struct buf *out, const struct doc *d, int level);
void json_write_str(struct buf *out, const char *s, size_t n);
/* Return the output of json_write, or NULL for a null value. Caller frees. */
char *json_text(const struct doc *d);

#endif
