/* The schedule: when each check of each host is due next. All times are monotonic. */
#ifndef OPSDECK_SERVER_SWEEP_SCHEDULE_H
#define OPSDECK_SERVER_SWEEP_SCHEDULE_H

#include <stddef.h>
#include <stdint.h>

struct affected_checks;
struct due;
struct batch_item;
struct host_result;
struct host;
struct estate;
struct strs;

/* Make a schedule in which everything is due now. `in` must outlive the schedule. */
struct due *due_new(const struct estate *in);
void due_free(struct due *d);
/* Carry a schedule over to a new configuration, and free `old`. Affected checks become due. */
struct due *due_follow(
	struct due *old, const struct estate *in, const struct affected_checks *concern);
/* Make a host's check due now. Unknown names are ignored. */
void due_now(struct due *d, const char *host, const char *check);
/* Make the check that owns this reference due now. The path is relative to refs/. */
void due_reference(struct due *d, const char *path);

/*
 * Fill `item` with the host's due checks (with `all`, every check) and schedule the next runs.
 * Checks with short timeouts come first, so that a host's deadline cuts off only slow checks. The
 * item is marked as routine unless `all` is set, or a commit has affected an included check.
 * `every` is the interval between sweeps.
 */
void due_plan(struct due *d, const struct host *h, bool all, int64_t now, int64_t every,
	struct batch_item *item);

/* Record that a host's checks have ended. Checks that gave no result are retried a few sweeps
 * later, since a check's own interval may be hours. */
void due_again(struct due *d, const struct host_result *g, int64_t now, int64_t every);

/* True while the host's checks are running. */
bool due_is_running(const struct due *d, const struct host *h);
size_t due_running_count(const struct due *d);

/* Append the hosts with a check that has not ended for three intervals, plus the longest time that
 * the host may take. The interval is the check's own or `every` (the time between sweeps),
 * whichever is longer. Time before `from` does not count. */
void due_overdue(struct strs *hosts, const struct due *d, int64_t from, int64_t now, int64_t every);

#endif
