/*
 * Compiles extended regular expressions at a bounded cost. glibc copies what is repeated, so
 * a short pattern can take all memory. Only this module calls regcomp.
 */
#ifndef OPSDECK_BASE_REGEX_H
#define OPSDECK_BASE_REGEX_H

#include <regex.h>
#include <stdbool.h>

#include "base/err.h"

/*
 * Compile a POSIX extended regular expression; `flags` are further flags of regcomp(3). The caller
 * frees *out with regfree, unless this fails. ERR_INPUT if the pattern is invalid, or exceeds the
 * limits in opsdeck-step(5).
 */
int regex_compile(regex_t *out, const char *pattern, int flags, struct err *e) WARN_UNUSED;
/* Fail as regex_compile would. This is quick even for large counts. */
int regex_check(const char *pattern, struct err *e) WARN_UNUSED;

/* A pattern for many texts. glibc keeps each state that a search has reached, which can be a
 * megabyte for each line, so the pattern is compiled again from time to time. */
struct regex_search;

/* Fails as regex_compile does, with *out = NULL. */
int regex_search_new(
	struct regex_search **out, const char *pattern, int flags, struct err *e) WARN_UNUSED;
void regex_search_free(struct regex_search *s);
/* True if the pattern occurs in the text. `match` may be NULL; `flags` are those of regexec(3). */
bool regex_search_in(struct regex_search *s, const char *text, regmatch_t *match, int flags);

#endif
