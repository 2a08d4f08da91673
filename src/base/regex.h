/*
 * Compiles and matches extended regular expressions in bounded memory. glibc copies what is
 * repeated, so a short pattern can take all memory. Only this module calls regcomp and regexec.
 */
#ifndef OPSDECK_BASE_REGEX_H
#define OPSDECK_BASE_REGEX_H

#include <regex.h>

#include "base/cleanup.h"
#include "base/err.h"

/* The longest text for a pattern that a user wrote: one search can keep a state for each byte. */
#define REGEX_VALUE_MAX 4096

/* A compiled pattern. glibc keeps each state that a search has reached, which can be a megabyte
 * for each line, so the pattern is compiled again from time to time. */
struct regex_search;

/*
 * Compile a POSIX extended regular expression; `flags` are further flags of regcomp(3). ERR_INPUT,
 * with *out = NULL, if the pattern is invalid, or exceeds the limits in opsdeck-step(5).
 */
int regex_search_new(
	struct regex_search **out, const char *pattern, int flags, struct err *e) WARN_UNUSED;
void regex_search_free(struct regex_search *s);
DEFINE_CLEANUP(struct regex_search, regex_search_free)
/* Fail as regex_search_new would. This is quick even for large counts. */
int regex_check(const char *pattern, struct err *e) WARN_UNUSED;

/* True if the pattern occurs in the text. `match` may be NULL; `flags` are those of regexec(3). */
bool regex_search_in(struct regex_search *s, const char *text, regmatch_t *match, int flags);
/* Like regex_search_in, but set `count` matches: that of the whole, then those of the groups. */
bool regex_search_groups(
	struct regex_search *s, const char *text, size_t count, regmatch_t *match, int flags);

#endif
