/*
 * Plans the commits that rename a host, or remove a host.
 *
 * Both functions fail with ERR_MISSING for an unknown host, ERR_CONFLICT if a file to be changed
 * has edits in the work tree, and as clone_check does. The caller finishes *out in any case, and
 * sets the commit's reason.
 */
#ifndef OPSDECK_CLI_REPO_RENAME_H
#define OPSDECK_CLI_REPO_RENAME_H

#include "base/err.h"

struct buf;
struct clone;
struct clone_commit;

/* Plan to rename a host in all settings and notes, and to move its references and boundary. */
int clone_plan_rename(struct clone_commit *out, const struct clone *c, const char *from,
	const char *to, struct err *e) WARN_UNUSED;
/*
 * Plan to remove a host, its references and its boundary. Append to `note` what that means for
 * other hosts. ERR_CONFLICT for a jump host.
 */
int clone_plan_removal(struct clone_commit *out, struct buf *note, const struct clone *c,
	const char *host, struct err *e) WARN_UNUSED;

#endif
