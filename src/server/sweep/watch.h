/* Build the request with which a host lists its watched files. */
#ifndef OPSDECK_SERVER_SWEEP_WATCH_H
#define OPSDECK_SERVER_SWEEP_WATCH_H

#include "server/sweep/collect.h"

struct proposal;
struct server_core;

struct watch_spec {
	const struct server_core *core;
	const struct proposal *proposed; /* a plan whose references apply; or NULL */
	const char *also;		 /* an additional path to list; or NULL */
	bool adopt;			 /* get all contents, and have the host keep copies */
};

/*
 * The request names the hashes of the references, so that the host sends only contents that differ.
 * The caller frees the members of *out. Fails if the runner's copy for our own account cannot be
 * written.
 */
int watch_call(struct collect_call *out, const struct watch_spec *spec, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e) WARN_UNUSED;

#endif
