/*
 * What a site publishes of its store: hosts with their findings, transitions, hourly points, titles
 * and states of proposals, and the last sweep. No samples, facts, diffs or plans.
 *
 * Errors are as in store/read.h. The caller finishes *out either way.
 */
#ifndef OPSDECK_STORE_SITES_EXPORT_H
#define OPSDECK_STORE_SITES_EXPORT_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "store/sites/record.h"

struct reader;

/* Records of one type, as a JSON list of maps of about a megabyte at most. */
struct export_batch {
	enum record_type type;
	struct buf json;
};

/* The records to publish in one round. Initialize with {0}. */
struct export_set {
	struct buf head; /* the site's status as JSON; empty if the store is unchanged */
	struct export_batch *batches;
	size_t batch_count, batch_cap;
};

void export_set_finish(struct export_set *x);

/*
 * Export what changed in the store, in one transaction. `position` comes from the last published
 * status (`head`), or is "". The status has:
 *
 *   position      the value to pass to the next call
 *   fleet         true if all checks, hosts and findings follow, and replace the earlier ones
 *   proposals     the same for proposals
 *   gap           true if the store no longer has all that followed `position`; every transition
 *                 in the store is then exported again, and is known by its id and time
 *   sweep_age_ms  time since the last sweep; null if there was none
 *   every_ms      the interval of sweeps
 *   problem       the server's problem, in a few fixed words; or ""
 */
int export_changes(struct export_set *out, struct reader *r, const char *position, int64_t now_ms,
	struct err *e) WARN_UNUSED;

/*
 * Export hourly metrics since the full hour `from_s`, for the next batch of hosts. *after (caller
 * frees) is the last host exported: pass NULL at first; *after is NULL again when no host is left.
 */
int export_points(struct export_set *out, struct reader *r, int64_t from_s, char **after,
	struct err *e) WARN_UNUSED;

#endif
