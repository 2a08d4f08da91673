/*
 * Start and end silences and exceptions (model/finding/silence.h). Both affect every finding that
 * is read, and are listed through store/read.h.
 *
 * Errors are as in store/write.h.
 */
#ifndef OPSDECK_STORE_FINDINGS_SILENCE_SCOPE_H
#define OPSDECK_STORE_FINDINGS_SILENCE_SCOPE_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/finding/silence.h"

struct store;

#define SILENCE_EXPIRED "expired" /* the reason of a silence that ended on time */

/*
 * Put a silence in force and set its id. SILENCE_FINDING has one host and one check, covers the
 * present causes of that finding, and replaces an earlier silence. SILENCE_HOSTS for all checks
 * also covers the check "reachable" of the hosts behind the named hosts.
 */
int store_silence(struct store *s, struct silence *what, struct err *e) WARN_UNUSED;
/* End a silence early. ERR_MISSING if it is not in force. */
int store_end_silence(struct store *s, int64_t id, const char *why, struct err *e) WARN_UNUSED;
/* End the expired silences. *next_ms is when the next silence expires; 0 = never. */
int store_expire_silences(struct store *s, int64_t *next_ms, struct err *e) WARN_UNUSED;
/* Put the silences in force again that expired only because the clock was ahead. */
int store_revive_silences(struct store *s, struct err *e) WARN_UNUSED;
/* Replace the silences that the ops repo defines. Silences that were ended early stay ended. */
int store_put_planned(struct store *s, struct silence *list, size_t n, struct err *e) WARN_UNUSED;
/*
 * Describe in one line, with the reason, a finding's most recently ended silence or exception.
 * Caller frees; NULL if there was none.
 */
char *store_silence_ended(struct store *s, const char *host, const char *check);

#endif
