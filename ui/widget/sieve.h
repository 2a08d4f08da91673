/*
 * Tells quickly that a text cannot match a regular expression. For each alternative of the pattern,
 * it knows one run of characters that every match has, such as "[x-z][x-z][x-z]", and looks for all
 * these runs in one pass (the shift-and algorithm).
 */
#ifndef OPSDECK_UI_WIDGET_SIEVE_H
#define OPSDECK_UI_WIDGET_SIEVE_H

#include <stdint.h>

#include "base/strs.h"

struct sieve;

/*
 * Make the sieve of a valid extended regular expression that ignores case. Append to `needles`, for
 * each alternative, a plain text that its matches contain; or nothing if one has no such text. The
 * caller frees the result with free(3).
 */
struct sieve *sieve_new(const char *pattern, struct strs *needles);
/* The same for alternatives in ASCII in which no character is special. */
struct sieve *sieve_new_plain(const struct strs *texts);
/* False only if the pattern does not occur in the text. */
bool sieve_passes(const struct sieve *s, const char *text);

#endif
