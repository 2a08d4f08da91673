/*
 * Incoming changes: commits on the ops repo's branch that no operator has accepted yet. Only reads;
 * src/change/accepted.c accepts them.
 */
#ifndef OPSDECK_CORE_INCOMING_H
#define OPSDECK_CORE_INCOMING_H

#include <stdbool.h>

#include "base/err.h"
#include "port/repo/repo.h"

struct doc;
struct pages;
struct intent;
struct server_core;

/* Where the branch leads: its own tip; or the remote's, if that is ahead; or a merge of both. */
struct incoming_tip {
	struct repo_head head;
	char theirs[REPO_ID_HEX]; /* what only the remote has; "" if nothing */
	bool fork;		  /* both have commits that the other lacks: `tip` is their merge */
	char tip[REPO_ID_HEX];
};
/* ERR_CONFLICT if both have changed a file. The caller finishes *out, also after an error. */
int incoming_find_tip(
	struct incoming_tip *out, struct server_core *core, struct err *e) WARN_UNUSED;

void incoming_tip_finish(struct incoming_tip *t);

struct incoming {
	char tip[REPO_ID_HEX];
	char accepted[REPO_ID_HEX]; /* what the changes are compared with */
	bool unconfirmed, fork;
	char *branch;
	struct pages *pages; /* head: {tip, accepted, branch, fork, rewritten, unconfirmed, last} */
};

/* What waits now, without secrets. Borrowed until the next call. */
int incoming_read(const struct incoming **out, struct server_core *core, struct err *e) WARN_UNUSED;
void incoming_free(struct incoming *in);

/* What a commit changed, without secrets, as the first page of codec/pages.h: {paths, more}. The
 * caller frees it. ERR_MISSING unless the commit is the accepted one or an ancestor of it. Files
 * that may_show refuses are only named. */
int incoming_patch(struct doc **out, struct server_core *core, const char *commit,
	bool (*may_show)(const char *path), struct err *e) WARN_UNUSED;

/* The text of a file in the ops repo as an operator reads it before they accept it. Tokens replace
 * secrets, but nothing that could be a command or a rule, and nothing in checks, which are
 * programs. NUL bytes are spelt out. Heap; NULL for NULL. */
char *shown_text(
	const struct server_core *core, const char *path, const char *text, size_t n, size_t *len);

/* Show everybody the first mistake of `in`, which is accepted despite it, or that it has none. */
int incoming_show_problem(
	struct server_core *core, const struct intent *in, struct err *e) WARN_UNUSED;
/* Show everybody why `tip` was not accepted, until the branch moves on or back. */
void incoming_show_refusal(struct server_core *core, const char *tip, const struct err *why);

/* Update the counts of incoming paths and uncommitted edits in the store. Called at each sweep. */
void incoming_refresh(struct server_core *core);

#endif
