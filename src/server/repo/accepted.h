/*
 * The accepted commit of the ops repo supplies the fleet.yml, policy.yml, checks and references in
 * force. A commit becomes accepted when an operator approves it, or when the server has made it.
 */
#ifndef OPSDECK_SERVER_REPO_ACCEPTED_H
#define OPSDECK_SERVER_REPO_ACCEPTED_H

#include "base/err.h"
#include "server/state/core.h"

/*
 * Load the accepted commit at startup; the very first start accepts the branch's tip. If the commit
 * has an error, the store's "server_error" says so and core->estate stays NULL.
 */
int accepted_start(struct server_core *core, struct err *e) WARN_UNUSED;
void accepted_finish(struct server_core *core);

/* Fail with ERR_CONFLICT unless the accepted commit is the tip of the branch. */
int accepted_is_tip(struct server_core *core, struct err *e) WARN_UNUSED;
/* Accept a commit and load its configuration. The audit log names the sender of request `r`, which
 * may be NULL. On failure, the old commit stays in force. */
int accepted_advance(
	struct server_core *core, struct req *r, const char *commit, struct err *e) WARN_UNUSED;

/* Keep new proposals from reusing the ids of changes recorded in the accepted commit. The store
 * lacks those ids if the commit came from elsewhere or after a backup. Fails on git or store
 * errors. */
int accepted_reserve_ids(struct server_core *core, struct err *e) WARN_UNUSED;

/* Fail with ERR_INPUT if a commit has an error that the accepted commit does not have. */
int accepted_validate(struct server_core *core, const char *commit, struct err *e) WARN_UNUSED;
/* Record that an operator has confirmed the accepted commit after the store was lost. */
int accepted_confirm(struct server_core *core, struct err *e) WARN_UNUSED;

/* Store that the server is about to make and accept a commit. This is a repo_announce_fn, whose
 * argument is the server_core. */
int accepted_announce(void *arg, const char *commit, struct err *e) WARN_UNUSED;
/* Accept the commit that a killed server has announced and made. Errors are logged. */
void accepted_resume(struct server_core *core);
/* Run repo_recover, and log its errors. */
void accepted_recover(struct server_core *core);

#endif
