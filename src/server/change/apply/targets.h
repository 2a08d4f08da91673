/* Ask the runners for the current state of the objects that a plan would change. Read-only. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_TARGETS_H
#define OPSDECK_SERVER_CHANGE_APPLY_TARGETS_H

#include "server/change/apply/request.h"

struct doc;

/*
 * Called once, from the event loop, with the current state of each step's file or unit. The callee
 * frees `targets` with targets_free. `targets` is NULL on error: ERR_CONFLICT if a host's runner
 * refuses a step, or the runner's files differ from those in the ops repo.
 */
typedef void targets_done_fn(void *arg, struct target *targets, const struct err *e);
void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg);
void targets_free(struct target *t, size_t n);
/*
 * Fail with ERR_INPUT if a step takes effect only after another step, such as a reload, and the
 * plan lacks that step. The message names the step to add.
 */
int targets_check_needs(
	const struct proposal *p, const struct target *targets, struct err *e) WARN_UNUSED;
/* Return the reload or restart that step `i` needs and the plan lacks, or NULL. Caller frees. */
struct doc *targets_missing_step(const struct proposal *p, const struct target *targets, size_t i);

#endif
