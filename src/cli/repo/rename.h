/*
 * Plans the commits that rename a host, or take it out of the fleet.
 *
 * Both fail with ERR_MISSING for an unknown host, ERR_CONFLICT if a file that they change has edits
 * in the work tree, and as clone_check does. The caller finishes *out in any case, and gives it a
 * reason.
 */
#ifndef OPSDECK_CLI_REPO_RENAME_H
#define OPSDECK_CLI_REPO_RENAME_H

#include "base/err.h"

struct clone;
struct clone_commit;

/* The name changes in all settings and notes. Its references and its boundary move. */
int clone_plan_rename(struct clone_commit *out, const struct clone *c, const char *from,
	const char *to, struct err *e) WARN_UNUSED;
/* Its references and its boundary go too. ERR_CONFLICT if it is the jump host of another. */
int clone_plan_removal(struct clone_commit *out, const struct clone *c, const char *host,
	struct err *e) WARN_UNUSED;

#endif
