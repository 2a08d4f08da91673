/*
 * The runbook steps that the operator has ticked in this cockpit. A tick has a scope: the hosts or
 * the proposal that the runbook was opened for. It counts wherever two scopes overlap.
 */
#ifndef OPSDECK_UI_APP_TICKS_H
#define OPSDECK_UI_APP_TICKS_H

#include "base/strs.h"

struct ticks {
	struct tick *v;
	size_t n, cap;
};

void ticks_finish(struct ticks *t);
bool ticks_has(
	const struct ticks *t, const char *runbook, const struct strs *scope, const char *step);
void ticks_toggle(struct ticks *t, const char *runbook, const struct strs *scope, const char *step);
/* Narrow the ticks of a scope to one proposal, or to nothing if that is NULL, so that they do not
 * count for the next change of the same hosts. */
void ticks_spend(
	struct ticks *t, const char *runbook, const struct strs *scope, const char *proposal);

#endif
