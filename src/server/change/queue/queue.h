/*
 * src/server/change/queue/ decides when an approved change starts. A change waits for its
 * maintenance window, for the end of a freeze, and for the changes that it must not run beside
 * (order.h). The queue is the proposals in the state "approved", so it survives a restart.
 */
#ifndef OPSDECK_SERVER_CHANGE_QUEUE_QUEUE_H
#define OPSDECK_SERVER_CHANGE_QUEUE_QUEUE_H

#include "server/change/state/state.h"

/* Take a change whose approval is stored. `r` is answered when the change ends, and may be NULL. */
void queue_add(struct server_core *core, struct change *c, struct req *r);
bool queue_has(struct server_core *core, const char *id);
/* Fail with ERR_BUSY if `c` must not run beside a change that is running. */
int queue_check_free(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/* Fail if a queued change has a Compose project in common with `c`, since only one could run. */
int queue_check_collision(
	struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/* Start no unattended change for this long, because more approvals of a set may follow. */
void queue_pause(struct server_core *core, int64_t ms);
/* Look soon for changes that can start. */
void queue_wake(struct server_core *core);

#endif
