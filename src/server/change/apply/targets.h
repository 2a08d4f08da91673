/*
 * Asks the runners what the steps of a plan would find on the hosts now. Changes nothing there.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_TARGETS_H
#define OPSDECK_SERVER_CHANGE_APPLY_TARGETS_H

#include "server/change/apply/request.h"

struct doc;

/* Called once, from the loop. `targets` (one for each step) belongs to the callee, who frees it
 * with targets_free. On an error it is NULL: ERR_CONFLICT if a runner refuses a step, or has other
 * files than the ops repo. */
typedef void targets_done_fn(void *arg, struct target *targets, const struct err *e);
void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg);
void targets_free(struct target *t, size_t n);
/* ERR_INPUT if a type has shown that its step takes effect only with another, such as a reload, and
 * the plan lacks that. The message names the step to add. */
int targets_check_needs(
	const struct proposal *p, const struct target *targets, struct err *e) WARN_UNUSED;
/* The unit step that step `i` lacks in this way, or NULL. The caller frees it. */
struct doc *targets_missing_step(const struct proposal *p, const struct target *targets, size_t i);

#endif
