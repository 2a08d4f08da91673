/* Says which containers and applications the steps of a change reach, and which they do not. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_REACH_H
#define OPSDECK_SERVER_CHANGE_RUN_REACH_H

#include "server/change/state/state.h"

/* Add the containers that the Compose step with this index had at its review. If `services` is not
 * NULL, add only those of these services, which have commas between them. */
void reach_containers(struct strs *out, const struct change *c, size_t step, const char *services);
/* True if the change brings this container up as its files say, and updates nothing on the host.
 */
bool reach_brings_up(const struct change *c, const char *host, const char *container);
/*
 * Add "HOST OWNER" for all that the change is known to leave alone on the host. OWNER is as in
 * cause_owner. The outcome must have `only_containers`.
 */
void reach_bystanders(
	struct strs *out, const struct change *c, const struct snapshot *snap, const char *host);

#endif
