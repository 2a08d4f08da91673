/*
 * Lists of strings (argv, tags, lines), string helpers, and quoting for a POSIX shell.
 */
#ifndef OPSDECK_BASE_STRS_H
#define OPSDECK_BASE_STRS_H

#include <stddef.h>

#include "base/cleanup.h"

struct buf;

struct strs {
	char **v; /* NULL-terminated array, usable as argv; NULL while the list is empty */
	size_t n;
	size_t cap;
};

void strs_finish(struct strs *s);
void strs_add(struct strs *s, const char *text);
void strs_addn(struct strs *s, const char *text, size_t n);
void strs_addf(struct strs *s, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void strs_take(struct strs *s, char *text); /* the list takes ownership of the string */
void strs_copy(struct strs *to, const struct strs *from);
/* Like strs_add and strs_copy, but skip strings that are already in the list. */
void strs_add_once(struct strs *s, const char *text);
void strs_merge(struct strs *to, const struct strs *from);
bool strs_has(const struct strs *s, const char *text);
bool strs_overlap(const struct strs *a, const struct strs *b);
bool strs_equal(const struct strs *a, const struct strs *b); /* the order of strings matters */
void strs_sort(struct strs *s);				     /* sorts the strings in byte order */
/* Like strs_has, but quicker; the list must be sorted. */
bool strs_has_sorted(const struct strs *s, const char *text);
/* True if `text` is not NULL and matches one of the patterns. The flags are for fnmatch(3). */
bool strs_match(const struct strs *patterns, const char *text, int flags);
/* Append "NAME=VALUE" if the variable is set in our own environment. */
void strs_add_env(struct strs *env, const char *name);
/* Split the text at `sep` and append the parts. "" has no parts; "a,,b" has three. */
void strs_split(struct strs *s, const char *text, char sep);
/* Return the elements with `sep` between them; caller frees. */
char *strs_join(const struct strs *s, const char *sep);
/* Return "a, b and 3 more", with the first `max` elements; caller frees. */
char *strs_join_first(const struct strs *s, size_t max);

/* A few pairs of strings, in the order in which they were added. Start with {0}. */
struct strmap {
	struct strs keys, values;
};

void strmap_finish(struct strmap *m);
/* Copy the pair. The value of an existing key is replaced. */
void strmap_set(struct strmap *m, const char *key, const char *value);
/* Set all pairs of `from`. */
void strmap_copy(struct strmap *m, const struct strmap *from);
/* Return the key's value (borrowed), or NULL if the key is absent. */
const char *strmap_get(const struct strmap *m, const char *key);

/* Append text as one word for a POSIX shell, quoted if it has to be. */
void shell_quote(struct buf *out, const char *text);
void shell_quote_argv(struct buf *out, const struct strs *argv);
/* Append a line that sets a shell variable. This is how an embedded .sh file gets its values. */
void shell_assign(struct buf *out, const char *name, const char *value);

bool str_eq(const char *a, const char *b);	     /* either string may be NULL */
bool str_in(const char *s, const char *const *list); /* the list of words ends with NULL */
bool str_starts(const char *s, const char *prefix);
bool str_ends(const char *s, const char *suffix);
bool str_empty(const char *s);
bool str_blank(const char *s); /* true if the string is NULL or only white space */
/* Free *s, and replace it by a copy of `text`, which may be NULL. */
void str_set(char **s, const char *text);

/* Parse a decimal integer within [min, max]; false if s holds anything else. */
bool str_int(const char *s, long long min, long long max, long long *out);

#endif
