/* Commits the record of a change, with the references that follow from it. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_COMMIT_H
#define OPSDECK_SERVER_CHANGE_RUN_COMMIT_H

#include "server/change/state/state.h"

/* Fail if the record of a change with this decision could not be committed. */
int change_preflight(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/*
 * Commit the record of a change, and accept that commit. A verified change moves to state
 * `committed`, or `uncommitted` on failure. The audit log names the sender of `r`, which may be
 * NULL. If that sender must sign the commit, *offer becomes the response that asks for the
 * signature; the caller frees *offer. `e` must not be NULL.
 */
int change_commit(struct server_core *core, struct change *c, struct req *r, struct doc **offer,
	struct err *e) WARN_UNUSED;

typedef void committed_fn(void *arg);
/*
 * Fetch the remote, then commit as change_commit does; a failure is logged. The work is spread over
 * several turns of the event loop, since committing is slow in a large fleet. The caller must hold
 * the server (core_hold) and keep `c` until `fn` is called.
 */
void change_commit_start(struct server_core *core, struct change *c, committed_fn *fn, void *arg);

#endif
