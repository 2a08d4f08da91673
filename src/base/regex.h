/*
 * Compiles extended regular expressions at a bounded cost. glibc copies what is repeated, so
 * a short pattern can take all memory. Only this module calls regcomp.
 */
#ifndef OPSDECK_BASE_REGEX_H
#define OPSDECK_BASE_REGEX_H

#include <regex.h>

#include "base/err.h"

/*
 * Compile a POSIX extended regular expression; `flags` are further flags of regcomp(3). The caller
 * frees *out with regfree, unless this fails. ERR_INPUT if the pattern is invalid, or exceeds the
 * limits in opsdeck-step(5).
 */
int regex_compile(regex_t *out, const char *pattern, int flags, struct err *e) WARN_UNUSED;
/* Fail as regex_compile would. This is quick even for large counts. */
int regex_check(const char *pattern, struct err *e) WARN_UNUSED;

#endif
