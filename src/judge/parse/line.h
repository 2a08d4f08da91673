/*
 * Splits text into lines and words, for the parsers.
 */
#ifndef OPSDECK_JUDGE_PARSE_LINE_H
#define OPSDECK_JUDGE_PARSE_LINE_H

#include <stddef.h>

/* Part of a text; borrowed, not NUL-terminated. */
struct line {
	const char *s;
	size_t n;
};

bool line_is_blank(char c); /* true for a space, tab or carriage return */
/* Take the next line off the text, without its newline and trailing blanks. Return false at the
 * end. *out points into the text. */
bool line_next(const char **s, size_t *n, struct line *out);
struct line line_trim(const char *s, size_t n);
bool line_starts(struct line l, const char *prefix);
bool line_ends(struct line l, const char *suffix);
bool line_is(struct line l, const char *text);
/* Remove the first word and the following blanks from the line, and return the word. */
struct line line_word(struct line *l);
struct line line_after(struct line l, size_t n);
/* Return the index of the first c, or l.n if there is none. */
size_t line_find(struct line l, char c);
char *line_text(struct line l); /* returns a NUL-terminated copy; the caller frees it */

#endif
