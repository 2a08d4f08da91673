/* The containers that a change stops or removes on purpose, and that nobody should then miss. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_RETIRED_H
#define OPSDECK_SERVER_CHANGE_RUN_RETIRED_H

#include "server/change/state/state.h"

/* A plan with a step `container stop` for each container that its Compose steps have removed. */
struct plan_effects {
	struct proposal plan; /* borrows all but the array of steps */
	struct strs removed;
};

/* Replace *out, which is zeroed or filled. It borrows from `plan`. */
void plan_effects_set(
	struct plan_effects *out, const struct proposal *plan, const struct outcome *o);
void plan_effects_finish(struct plan_effects *x);

/* True if the service with these values is served by a container that the plan stops for good. */
bool plan_effects_retire(const struct proposal *effects, const char *host, const char *values);

/* Tell the checks of a wave's hosts what it has retired. Fails only if the store does. */
int retired_record(struct server_core *core, const struct change *c, const struct proposal *wave,
	struct err *e) WARN_UNUSED;
/* The same for the containers that the wave had added, once its steps are undone. */
int retired_record_rollback(struct server_core *core, const struct change *c,
	const struct proposal *wave, struct err *e) WARN_UNUSED;

#endif
