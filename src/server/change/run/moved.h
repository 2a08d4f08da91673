/* What follows once a change has restored a Compose project, or has started it on another host. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_MOVED_H
#define OPSDECK_SERVER_CHANGE_RUN_MOVED_H

#include "server/change/state/state.h"

/*
 * Note which projects must no longer run on their old host; the check compose gets that as the
 * param opsdeck_moved. An entry ends when a change starts the project there, or takes it down on
 * its new host.
 */
int moved_record(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/* Propose to start the projects that the change has restored, and note that in its outcome. */
void moved_propose_start(struct server_core *core, struct change *c);

#endif
