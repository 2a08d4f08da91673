/*
 * Parses YAML into a tree of values with their positions, and writes YAML. Only this module uses
 * libyaml.
 */
#ifndef OPSDECK_BASE_CODEC_YAML_H
#define OPSDECK_BASE_CODEC_YAML_H

#include <stddef.h>

#include "base/err.h"
#include "base/codec/doc.h"

struct buf;

/*
 * Read one document. Unquoted words follow the JSON schema of YAML 1.2, so `no`, `on` and `0440`
 * are strings. An empty text gives null. Errors carry file:line:col. Refused are duplicate keys,
 * anchors, aliases, tags, a second document, more than 64 levels or 200,000 values, and invalid
 * UTF-8. Caller frees. On failure *out is NULL.
 */
int yaml_read(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;

/*
 * Like yaml_read, but lenient, for YAML that other programs wrote: expand aliases and "<<" merges,
 * ignore tags, keep the last of duplicate keys, and return several documents as a list.
 */
int yaml_read_foreign(
	struct doc **out, const char *s, size_t n, const char *name, struct err *e) WARN_UNUSED;

/* Return the type of an unquoted YAML word: null, bool, int, real or string. */
enum doc_type yaml_plain_type(const char *s, size_t n);

/* Append YAML in block style; strings of several lines become literal blocks where possible.
 * Invisible characters are escaped, and invalid bytes become U+FFFD. Writing cannot fail. */
void yaml_write(struct buf *out, const struct doc *d);
/* Write YAML on one line: words are quoted if necessary, lists use [] and maps use {}. */
void yaml_write_word(struct buf *out, const char *s);
void yaml_write_flow(struct buf *out, const struct doc *d);

#endif
