/* The request for a host's watched files. */
#ifndef OPSDECK_SERVER_SWEEP_WATCH_H
#define OPSDECK_SERVER_SWEEP_WATCH_H

#include "server/sweep/collect.h"

struct proposal;
struct server_core;

/* All borrowed. */
struct watch_spec {
	const struct server_core *core;
	const struct proposal *proposed; /* as in struct batch_spec */
	const char *also;		 /* one more path; or NULL */
	bool adopt;			 /* get all contents, and have the host keep copies */
};

/* The request names the hashes of the references, so that the host sends only contents that differ.
 * As collect_watch_fn. Fails if the runner's copy for our own account cannot be written. */
int watch_call(struct collect_call *out, const struct watch_spec *spec, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e) WARN_UNUSED;

#endif
