/*
 * src/server/sweep/ decides which checks are due (schedule.h) and writes the script that asks a
 * host (frame.h). The sweep runs the due checks on all hosts at regular intervals, and stores the
 * findings. Read batch.h next, which runs the checks.
 */
#ifndef OPSDECK_SERVER_SWEEP_SWEEP_H
#define OPSDECK_SERVER_SWEEP_SWEEP_H

#include <stddef.h>

#include "base/err.h"
#include "model/finding/finding.h"
#include "model/finding/sample.h"
#include "server/sweep/batch_spec.h"

struct affected_checks;
struct doc;
struct refs;
struct server_core;
struct sweep;
struct strs;

struct sweep *sweep_new(struct server_core *core);
/* Register a callback to run after each sweep, before waiting clients are answered. The callback's
 * argument `current` is false if another commit was accepted during the sweep. */
void sweep_on_end(struct sweep *s, void (*fn)(struct server_core *core, bool current));
void sweep_free(struct sweep *s);
/*
 * Make the affected checks due, or all checks after the first load. Call after replacing
 * core->estate, and before freeing the old configuration.
 */
void sweep_follow(struct sweep *s, const struct affected_checks *concern);
/* After a commit was accepted, reload the checks, and soon run those whose references changed. */
void sweep_reload(struct sweep *s, const struct refs *changed);
/* Make all checks of a host due, after something was done there. Unknown names are ignored. */
void sweep_host_changed(struct sweep *s, const char *host);
/* At the end of a sweep, have another follow at once, which runs this check on all hosts. */
void sweep_repeat_check(struct sweep *s, const char *check);

/* After a commit that may have fixed a drift, schedule the check to run again. Until then, the
 * finding shows the text `summary` instead of the drift. */
void sweep_expect(struct sweep *s, const char *host, const char *check, const char *summary);
/* Schedule a rerun of the check that owns this reference, and show `summary` until then. */
void sweep_expect_reference(struct sweep *s, const char *path, const char *summary);

/* A client connected: resume sweeps that were paused for lack of clients. */
void sweep_wake(struct sweep *s);

/* Append the names of the hosts that have overdue checks. Paused sweeps make nothing overdue. */
void sweep_overdue(const struct sweep *s, struct strs *hosts);

/* Called after a requested sweep; `result` (borrowed) is {hosts, findings: {ok: N, ...}, seconds}.
 */
typedef void sweep_done_fn(void *arg, const struct doc *result, const struct err *error);
/* Run all checks of these hosts (NULL or empty: of all hosts) now, or after the running sweep. Only
 * a sweep of all hosts replaces the next regular sweep. ERR_MISSING names a host that is not in the
 * fleet. */
int sweep_now(struct sweep *s, const struct strs *hosts, sweep_done_fn *fn, void *arg,
	struct err *e) WARN_UNUSED;

/* Stop the sweeps that sweep_now has started or queued; their callbacks get an error. Regular
 * sweeps go on. ERR_MISSING if there is nothing to stop. */
int sweep_cancel(struct sweep *s, struct err *e) WARN_UNUSED;

/* Run the checks of these findings now, outside the sweep, and store the results. The findings of a
 * host must be adjacent. */
void sweep_recheck(struct server_core *core, const struct finding *const *findings, size_t n);
/* The same with the references and callbacks of `spec`. on_done may run before this returns. */
void sweep_recheck_with(struct batch_spec spec, const struct finding *const *findings, size_t n);

#endif
