/*
 * `opsdeck proposal review`, `approve` and `reject` for new commits, host keys and unfinished
 * changes, named by c->args[0]. A review asks for a decision only on a terminal. These functions
 * print their result, and fail with the server's error.
 */
#ifndef OPSDECK_CLI_COMMANDS_CHANGE_DECIDE_H
#define OPSDECK_CLI_COMMANDS_CHANGE_DECIDE_H

#include "cli/common/common.h"

int commits_review(struct cmd *c, struct err *e) WARN_UNUSED;
int commits_approve(struct cmd *c, const char *review_hash, struct err *e) WARN_UNUSED;

/* Trust the host key if its fingerprint matches. If `fingerprint` is NULL, review the key. */
int host_key_decide(struct cmd *c, const char *fingerprint, struct err *e) WARN_UNUSED;

/* True if the change did not finish, so that an operator must keep it or roll it back. */
bool unfinished_is_named(struct cmd *c);
int unfinished_review(struct cmd *c, struct err *e) WARN_UNUSED;
int unfinished_close(struct cmd *c, bool roll_back, const char *reason, struct err *e) WARN_UNUSED;

#endif
