/* The later changes that a revert would overwrite. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_LATER_CHANGES_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_LATER_CHANGES_H

#include "server/change/state/state.h"

struct repo_commit;

/* Add a note for each file of `c` that one of the `count` newer commits in `log` has changed. */
void later_changes_note(struct strs *notes, struct server_core *core, const struct change *c,
	const struct repo_commit *log, size_t count);

#endif
