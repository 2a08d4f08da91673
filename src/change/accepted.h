/*
 * The accepted commit of the ops repo: opsdeck works by its fleet.yml, policy.yml, checks and
 * references. It moves when an operator accepts what was pushed, and with every commit of our own.
 */
#ifndef OPSDECK_CHANGE_ACCEPTED_H
#define OPSDECK_CHANGE_ACCEPTED_H

#include <stdbool.h>

#include "base/err.h"
#include "core/core.h"

/* Load the accepted commit at startup; the first time that is the tip of the branch. If it has a
 * mistake, the store's "server_error" says so and core->intent stays NULL. */
int accepted_start(struct server_core *core, struct err *e) WARN_UNUSED;
void accepted_finish(struct server_core *core);

/* ERR_CONFLICT unless the accepted commit is the tip of the branch. */
int accepted_is_tip(struct server_core *core, struct err *e) WARN_UNUSED;
/* Accept a commit and load it. `r` (may be NULL) is named in the audit log. */
int accepted_advance(
	struct server_core *core, struct req *r, const char *commit, struct err *e) WARN_UNUSED;

struct own_file {
	const char *path, *content;
	const char *title, *rationale; /* of the commit */
};
/* Commit one file in the name of the operator who sent the request, and accept that commit. If they
 * have to sign first, nothing is committed and *offer becomes the answer that asks for it. */
int accepted_commit_file(
	struct req *r, const struct own_file *f, struct doc **offer, struct err *e) WARN_UNUSED;

#endif
