/*
 * Finds text that is valid, but cannot mean what its author wanted: a pattern that matches nothing,
 * or characters that only look right. Such an error blocks new commits, not the accepted one.
 */
#ifndef OPSDECK_CONFIG_TYPOS_H
#define OPSDECK_CONFIG_TYPOS_H

#include "base/err.h"
#include "config/load.h"

/* Say why a shell pattern can match no object of a step, or return NULL. A final slash is allowed.
 */
const char *typo_in_pattern(const char *pattern);
/* Fail if a text in the document has curly quotes around it, or an invisible character. Texts for
 * people, such as names and reasons, may have anything. */
int typos_check(const struct load *l, const struct doc *d) WARN_UNUSED;
/* Fail if a host's list of watched files has a line that watches nothing. */
int typos_check_watch_list(const char *text, const char *path, struct err *e) WARN_UNUSED;

#endif
