/*
 * Adoption makes the present state of hosts the reference: first show what would change, then
 * commit the new references with the operator's reason.
 */
#ifndef OPSDECK_SERVER_REPO_ADOPT_H
#define OPSDECK_SERVER_REPO_ADOPT_H

#include "server/state/core.h"

/* Callback that receives proposal steps. `result` is borrowed, and valid only if `e` is NULL. */
typedef void adopt_fn(void *arg, const struct doc *result, const struct err *e);
/* Read the hosts for an adoption. Unless this fails, `fn` is called later with {steps, left_out}:
 * the steps that write the new references, and the paths that could not be adopted. */
int adopt_steps(struct server_core *core, const struct doc *args, adopt_fn *fn, void *arg,
	struct err *e) WARN_UNUSED;
/* Expand {adopt: CHECK, host or hosts, path?} into a title and steps, and pass the result to `fn`,
 * now or later. `name` labels error messages. */
void adopt_as_proposal(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg);

#endif
