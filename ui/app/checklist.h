/*
 * The runbook steps that the operator has ticked in this cockpit. A tick has a scope: the hosts or
 * the proposal that the runbook was opened for. The tick shows on every page whose scope overlaps.
 */
#ifndef OPSDECK_UI_APP_CHECKLIST_H
#define OPSDECK_UI_APP_CHECKLIST_H

#include "base/strs.h"

struct checklist {
	struct tick *v;
	size_t n, cap;
};

void checklist_finish(struct checklist *t);
bool checklist_has(
	const struct checklist *t, const char *runbook, const struct strs *scope, const char *step);
void checklist_toggle(
	struct checklist *t, const char *runbook, const struct strs *scope, const char *step);
/*
 * Reassign the runbook steps that were ticked for these hosts to a proposal, so that the ticks do
 * not count again for the next change. If `proposal` is NULL, untick the steps.
 */
void checklist_spend(
	struct checklist *t, const char *runbook, const struct strs *scope, const char *proposal);

#endif
