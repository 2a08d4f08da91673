/* Finds the services that an update could break without any probe noticing it. */
#ifndef OPSDECK_SERVER_CHANGE_APPROVAL_UNPROBED_H
#define OPSDECK_SERVER_CHANGE_APPROVAL_UNPROBED_H

#include "server/change/state/state.h"

struct review;

/* Warn of each host's unprobed services, and keep their names for the change's result. */
void unprobed_find(struct review *risks, struct server_core *core, struct change *c,
	const struct target *targets);

#endif
