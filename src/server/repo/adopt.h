/*
 * Make the present state of hosts their reference: first show what would change, then commit it
 * with the operator's reason.
 */
#ifndef OPSDECK_SERVER_REPO_ADOPT_H
#define OPSDECK_SERVER_REPO_ADOPT_H

#include "server/state/core.h"

/* Callback that receives proposal steps. `result` is borrowed, and valid only if `e` is NULL. */
typedef void adopt_fn(void *arg, const struct doc *result, const struct err *e);
/* Read the hosts as for a preview with these arguments. Unless this fails, the loop calls `fn` with
 * {steps, left_out}: the `reference` steps that adopt what was read, and the refused paths. */
int adopt_steps(struct server_core *core, const struct doc *args, adopt_fn *fn, void *arg,
	struct err *e) WARN_UNUSED;
/* Call `fn` once, now or later, with the title and steps for {adopt: CHECK, host or hosts, path?}.
 * `name` is for messages. */
void adopt_as_proposal(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

#endif
