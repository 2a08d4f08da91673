/*
 * `opsdeck proposal review`, `approve` and `reject` for sets, new commits, host keys and unfinished
 * changes, named by c->args[0]. A review asks for a decision only on a terminal. These functions
 * print their result, and fail with the server's error.
 */
#ifndef OPSDECK_CLI_COMMANDS_CHANGE_DECIDE_H
#define OPSDECK_CLI_COMMANDS_CHANGE_DECIDE_H

#include "cli/common/common.h"
#include "client/client.h"

struct permit_session;

int commits_review(struct cmd *c, struct err *e) WARN_UNUSED;
int commits_approve(struct cmd *c, const char *review_hash, struct err *e) WARN_UNUSED;

/* Trust the host key if its fingerprint matches. If `fingerprint` is NULL, review the key. */
int host_key_decide(struct cmd *c, const char *fingerprint, struct err *e) WARN_UNUSED;

/* Enrol the hosts whose enrolment is out of date, which asks before it changes anything. */
int hosts_review(struct cmd *c, struct err *e) WARN_UNUSED;

/* True if the change did not finish, so that an operator must keep it or roll it back. */
bool unfinished_is_named(struct cmd *c);
int unfinished_review(struct cmd *c, struct err *e) WARN_UNUSED;
int unfinished_close(struct cmd *c, bool roll_back, const char *reason, struct err *e) WARN_UNUSED;

/* True if the arguments name several proposals, or the routine updates. */
bool set_is_named(const struct cmd *c);
int set_review(struct cmd *c, struct err *e) WARN_UNUSED;
/* Approve a set by --review-hash and -m; with `later`, for the next maintenance window. */
int set_approve(struct cmd *c, const char *typed, bool later, struct err *e) WARN_UNUSED;

/* Return the start of a prompt that offers to approve. `window` may be NULL. Caller frees. */
char *approval_choices(const struct doc *window);
/* Ask for the reason and the confirmation. Each argument may be NULL. Return the reason, which the
 * caller frees, or NULL if the operator cancels. */
char *approval_ask(const char *risk, const char *confirm, const struct doc *window);
/* Add the reason to the arguments of an approval. "." takes the proposer's. */
void approval_set_reason(struct doc *args, const char *reason);
/* Send an approval, and provide the signatures and logins that the server asks for. The caller
 * frees *session and *result, even after a failure. */
int approval_send(const struct cmd *c, struct client *client, struct permit_session **session,
	struct doc *args, client_progress_fn *progress, struct doc **result,
	struct err *e) WARN_UNUSED;

#endif
