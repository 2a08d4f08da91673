/*
 * Version 0.1.0 stored values that are hidden today (base/codec/redact/hide_values.h) in proposals,
 * reviews and the history, which agents and viewers can read. They get tokens there once. The plans
 * of finished changes and the old texts for a revert stay whole: only the server can read them.
 */
#ifndef OPSDECK_SERVER_CHANGE_STATE_OLD_VALUES_H
#define OPSDECK_SERVER_CHANGE_STATE_OLD_VALUES_H

#include "base/err.h"

struct change;
struct server_core;

/* Hide the values, unless that was done before. Fails if the store does, and changes nothing then.
 */
int old_values_hide(struct server_core *core, struct err *e) WARN_UNUSED;

/* True if the proposal was running or had expired then, and its plan still has the values. */
bool old_values_remain(struct server_core *core, const char *id);
/* Like change_load, for such a proposal, but with tokens in the plan. Stores nothing. */
int old_values_load(
	struct server_core *core, const char *id, struct change *out, struct err *e) WARN_UNUSED;
/* If such a proposal waits again, store its plan with tokens. Call this before a review. */
int old_values_replace_plan(struct server_core *core, const char *id, struct err *e) WARN_UNUSED;

#endif
