/*
 * Incoming changes: commits on the ops repo's branch that no operator has accepted yet. This module
 * only reads; accept_requests.c accepts the commits.
 */
#ifndef OPSDECK_SERVER_REPO_INCOMING_H
#define OPSDECK_SERVER_REPO_INCOMING_H

#include "base/err.h"
#include "io/git/repo.h"

struct doc;
struct estate;
struct server_core;
struct review;

/* The commit to accept next: the local tip, a remote tip that is ahead, or a merge of both. */
struct incoming_tip {
	struct repo_head head;
	char theirs[REPO_ID_HEX]; /* the remote's tip; "" if the remote has no new commits */
	bool fork; /* true if the local and remote branches have diverged, and need a merge */
	char tip[REPO_ID_HEX];
};
/* Find the commit to accept. ERR_CONFLICT if both sides changed a file. Always finish *out. */
int incoming_find_tip(
	struct incoming_tip *out, struct server_core *core, struct err *e) WARN_UNUSED;

void incoming_tip_finish(struct incoming_tip *t);

/* Append a redacted review of the commits that wait to be accepted, and count the changed files.
 * The caller finishes *out, also after an error. */
int incoming_review(struct review *out, size_t *files, struct server_core *core,
	const struct incoming_tip *t, struct err *e) WARN_UNUSED;
/* Append one changed file of the ops repo to a review. `also` names other hosts with the same
 * change, or is NULL. */
void incoming_add_file(struct review *v, const struct server_core *core, const struct repo_delta *d,
	const char *also);
/* Add the risk of changing this file, unless the review names that risk already. */
void incoming_add_risk(struct review *v, const char *path);

/*
 * What a commit changed, without secrets: {paths: [{path, status, diff}], more}, where `more` says
 * that large files were left out. The caller frees *out. ERR_MISSING unless the commit is in the
 * accepted history. Files that the callback rejects get no diff. A failure leaves *out alone.
 */
int incoming_patch(struct doc **out, struct server_core *core, const char *commit,
	bool (*may_show)(const struct server_core *core, const char *path),
	struct err *e) WARN_UNUSED;

/* Store the accepted configuration's first error for clients to show, or clear an old error. */
int incoming_show_problem(
	struct server_core *core, const struct estate *in, struct err *e) WARN_UNUSED;
/* Publish why `tip` was not accepted. The message stays until the branch's tip changes. */
void incoming_show_refusal(struct server_core *core, const char *tip, const struct err *why);

/* Store the numbers of files in unaccepted commits and with uncommitted edits. Called at each
 * sweep. New edits are looked for only if `search` is set. */
void incoming_refresh(struct server_core *core, bool search);

/*
 * List the ops repo's files with uncommitted edits. New edits are looked for only if `search` is
 * set, and, to save time, among the references of only 50 hosts per call. The result is valid until
 * the next call; NULL if git fails.
 */
const struct strs *incoming_edits(struct server_core *core, bool search, struct err *e) WARN_UNUSED;

#endif
