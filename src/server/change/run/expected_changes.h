/* Marks the findings that a running change is expected to affect. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_EXPECTED_CHANGES_H
#define OPSDECK_SERVER_CHANGE_RUN_EXPECTED_CHANGES_H

#include "server/change/state/state.h"

struct plan_part;

/* True if the plan does more on the host than change files, and so could affect any check. */
bool plan_runs_programs_on(const struct proposal *plan, const char *host);

/*
 * Record which findings the current wave of hosts is expected to affect, or clear that record once
 * the wave has ended. Fails only if the store does.
 */
int change_expect(struct server_core *core, const struct change *c, const struct plan_part *wave,
	struct err *e) WARN_UNUSED;
/* Note in the outcome whether later alarms may name this change, and advise a revert. */
void change_note_effects(struct change *c, const struct snapshot *snap);

#endif
