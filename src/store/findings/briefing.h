/*
 * Queries across all hosts for the briefing.
 *
 * These fail only if the database does, or the reader cannot open the store.
 */
#ifndef OPSDECK_STORE_FINDINGS_BRIEFING_H
#define OPSDECK_STORE_FINDINGS_BRIEFING_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/finding/finding.h"

struct reader;
struct snapshot;

/*
 * The findings that recovered after since_ms and are ok now, with their last bad state and summary.
 * They were not ok from their since_ms to their at_ms. Includes each finding's last brief failure
 * that `fail_after` hid. Call findings_free, also after an error.
 */
int reader_recovered(struct reader *r, int64_t since_ms, struct finding **out, size_t *n,
	struct err *e) WARN_UNUSED;
/*
 * Add "HOST CHECK" for the `limit` findings with a metric that has used up the largest share of the
 * free capacity within 14 days, and has changed since since_ms. Only such findings are worth a
 * forecast.
 */
int reader_rising(struct reader *r, int64_t since_ms, size_t limit, struct strs *out,
	struct err *e) WARN_UNUSED;
/* Make sure that the snapshot has every proposal that has moved since this time. */
int reader_proposals_since(
	struct reader *r, struct snapshot *s, int64_t since_ms, struct err *e) WARN_UNUSED;

#endif
