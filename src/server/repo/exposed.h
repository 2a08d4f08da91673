/*
 * A reference can hold values that are hidden today (base/codec/redact/hide_values.h), because an
 * older version has written it. Such values are hidden wherever the reference is shown or compared,
 * and the next adoption or enrolment commits it with tokens. Git's history keeps the values,
 * as do the records in changes/. So the operator gets one message with the names of these files.
 */
#ifndef OPSDECK_SERVER_REPO_EXPOSED_H
#define OPSDECK_SERVER_REPO_EXPOSED_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct judge_answer;
struct review;
struct server_core;

/* Append the text of a file of the ops repo, with tokens for such values if it is a reference. */
void exposed_hide(
	struct buf *out, const struct server_core *core, const char *path, const char *s, size_t n);

/* Search the accepted commit and its history, unless that was done before with this store, and
 * leave a notice for the clients and a message for the channels. A long history is searched
 * later, between other work. Fails if git or the store does. */
int exposed_search(struct server_core *core, struct err *e) WARN_UNUSED;
/* Only a host can say which of the system's crontabs are private. If `answer` is that of the check
 * cron, add such files to the notice. Return the reference with tokens for all private arguments,
 * or NULL if it has them. Caller frees. */
char *exposed_hide_jobs(
	struct server_core *core, const char *host, const struct judge_answer *answer);
/* Name the files in the review of an adoption, for as long as the notice is shown. */
void exposed_add_to_review(struct review *v, struct server_core *core);
/* End the notice, since an operator has read that review. */
void exposed_dismiss(struct server_core *core);

#endif
