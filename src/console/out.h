/*
 * Prints to the terminal. All text is made safe first: control characters are escaped.
 */
#ifndef OPSDECK_CONSOLE_OUT_H
#define OPSDECK_CONSOLE_OUT_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"

struct buf;
struct doc;

/* Print text of one or more lines. Escapes control characters, except newline and tab. */
void out_text(const char *s, size_t n);
void out_printf(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
/* Print indented JSON. Characters that are not plainly printable are written as \uXXXX. */
void out_json(const struct doc *d);

/* Print "opsdeck: ..." on stderr. */
void out_error(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
void out_note(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

/* Print text of a host or an agent, each line as "LABEL | LINE" (base/provenance.h). `label` may be
 * NULL. */
void out_data(const char *label, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Print a diff from a server response in the same way. */
void out_diff_doc(const struct doc *d);
/* Append the review in an answer of the server, for console_page. Fails as review_from_answer. */
int out_add_review(struct buf *out, const struct doc *answer, struct err *e) WARN_UNUSED;

/* A table, stored row by row. Columns are as wide as their contents. */
struct out_table {
	size_t columns;
	size_t data_from; /* the first column with untrusted text, after a mark; 0 = none */
	char **cells;
	size_t count, cap;
};
void out_row(struct out_table *t, const char *const *cells); /* copies t->columns cells */
void out_table_end(struct out_table *t);		     /* prints and frees */

/* Write the time since at_ms, such as "12s" or "4m", or "never" for 0. Returns text. */
const char *out_age(char *text, size_t size, int64_t at_ms);

#endif
