/* The edit of fleet.yml by which a revert keeps its versions from being proposed again. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_SKIP_VERSIONS_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_SKIP_VERSIONS_H

#include "server/change/state/state.h"

/* Append a step that skips `versions`, {HOST: {STEP_TYPE: [VERSION...]}}, and say so in
 * `notes`. Fails as repo_step_apply does. */
int skip_versions(struct doc *steps, struct strs *notes, struct server_core *core,
	const struct doc *versions, struct err *e) WARN_UNUSED;

struct repo_delta;

/* True if the file is fleet.yml, and only its skipped versions have changed. */
bool skip_versions_is_all_of(const struct repo_delta *d);

#endif
