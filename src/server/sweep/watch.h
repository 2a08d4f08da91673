/* Build the request with which a host lists its watched files. */
#ifndef OPSDECK_SERVER_SWEEP_WATCH_H
#define OPSDECK_SERVER_SWEEP_WATCH_H

#include "server/sweep/collect.h"

struct proposal;
struct server_core;

struct watch_spec {
	const struct server_core *core;
	const struct proposal *proposed; /* a plan whose reference updates are assumed; or NULL */
	const char *also;		 /* a path to read besides the watched files; or NULL */
	bool adopt;			 /* true to fetch all files and save copies on the host */
};

/*
 * Build the request for a host's watched files. The request includes the references' hashes, so
 * that the host sends only contents that differ. The caller frees the members of *out. Fails if the
 * local copy of the runner cannot be written.
 */
int watch_call(struct collect_call *out, const struct watch_spec *spec, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e) WARN_UNUSED;

#endif
