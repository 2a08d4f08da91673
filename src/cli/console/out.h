/*
 * Prints to the terminal. All text is made safe first: control characters are escaped.
 */
#ifndef OPSDECK_CLI_CONSOLE_OUT_H
#define OPSDECK_CLI_CONSOLE_OUT_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "model/finding/finding.h"

struct buf;
struct doc;
struct review;
struct set_rows;

/*
 * True if output is styled for a person: on a terminal, unless NO_COLOR is set or TERM is dumb.
 * Styled output has colours, symbols and headings, and no markers for untrusted text.
 */
bool out_is_styled(void);

/* Print text of one or more lines. Escapes control characters, keeps newlines and expands tabs. */
void out_text(const char *s, size_t n);
/* The same; but on a terminal, text that ends with a newline is wrapped between words. */
void out_printf(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
/* Like out_text, but keep tabs, for text that will be saved or run. */
void out_file(const char *text);
/* Print indented JSON. Characters that are not plainly printable are written as \uXXXX. */
void out_json(const struct doc *d);
/* Like out_json, with the value of `key` replaced by a list of n elements. fn makes one at a time
 * from `v`, so that a long list is never in memory. */
typedef struct doc *out_element_fn(const void *v, size_t i);
void out_json_list(struct doc *map, const char *key, const void *v, size_t n, out_element_fn *fn);

/* Print "opsdeck: ..." on stderr. */
void out_error(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
void out_note(const char *fmt, ...) __attribute__((format(printf, 1, 2)));

/* Print text of a host or an agent, each line as "LABEL | LINE" (base/provenance.h). `label` may be
 * NULL. */
void out_data(const char *label, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* If n > 0, print the command that lists hardening suggestions (for all sites, if `sites`). */
void out_suggestions(size_t n, bool sites);
/* Print a diff from a server response. In a pipe, the lines are marked as untrusted. */
void out_diff_doc(const struct doc *d);
/* Print untrusted text from a host or an agent, and end the line. */
void out_last(const char *text);
/* Print the name of a state, without a newline. */
void out_state(enum finding_state state);

/* Print a review in its short form, or with all unchanged lines. */
void out_review(const struct review *v, bool unfolded);
/* Append a review's text to `text`, and one colour code per line to `colours`. */
void out_format_review(
	struct buf *text, struct buf *colours, const struct review *v, bool unfolded);
/* The same for the rows of a set. */
void out_format_rows(struct buf *text, struct buf *colours, const struct set_rows *rows);
/* Append the review in a server response as plain text. Fails as review_from_answer. */
int out_add_review(struct buf *text, const struct doc *answer, struct err *e) WARN_UNUSED;
/* Print lines with `colours` from out_format_review (or NULL). Return the number of lines. */
size_t out_lines(const char *s, size_t n, const char *colours);

/* A table, stored row by row. Columns are as wide as their contents. */
struct out_table {
	size_t columns;
	size_t data_from;	  /* first column marked as untrusted text; 0 = none */
	const char *const *heads; /* column headings, shown only on a terminal; or NULL */
	size_t state_column;	  /* the column that is coloured by the row's state; 0 = none */
	enum finding_state *states;
	size_t rows, states_cap;
	bool is_styled;
	struct buf text; /* the cells, escaped; each ends with a NUL */
	size_t *widths;	 /* of the columns */
};
#define HEADS(...) ((const char *const[]){__VA_ARGS__})
void out_row(struct out_table *t, const char *const *cells); /* copies t->columns cells */
void out_state_row(struct out_table *t, enum finding_state state, const char *const *cells);
void out_table_end(struct out_table *t); /* prints the table and frees its rows */

/* Write the time since at_ms, such as "12s" or "4m", or "never" for 0. Returns text. */
const char *out_age(char *text, size_t size, int64_t at_ms);

#endif
