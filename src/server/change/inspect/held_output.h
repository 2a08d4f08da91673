/*
 * The output of a change's commands can hold any secret, and so is kept out of the store and git,
 * in a file beside the plan. Operators can fetch the output, and can release it when the agent
 * asks.
 */
#ifndef OPSDECK_SERVER_CHANGE_INSPECT_HELD_OUTPUT_H
#define OPSDECK_SERVER_CHANGE_INSPECT_HELD_OUTPUT_H

#include "server/change/state/state.h"

/*
 * Store a step's result, and save the output that only operators may read, up to 1 MiB for each
 * change. Fails if the store or the file cannot be written.
 */
int held_put_step(const struct server_core *core, const struct snap_proposal *p,
	const struct step_run *step, struct err *e) WARN_UNUSED;
/* Return the saved output as [{phase, index, host, title, state, output}]. Caller frees. */
struct doc *held_read(const struct server_core *core, const struct snap_proposal *p);

#endif
