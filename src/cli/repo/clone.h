/*
 * src/cli/repo/ decides how an operator changes the ops repo from the command line: by editing
 * files (`repo edit`), or by renaming and removing a host (rename.h). The text comes from the
 * operator's clone, and the server commits and accepts that text. Nothing here logs in to a host.
 */
#ifndef OPSDECK_CLI_REPO_CLONE_H
#define OPSDECK_CLI_REPO_CLONE_H

#include "base/err.h"
#include "base/strs.h"
#include "io/git/repo.h"

struct client;
struct doc;
struct estate;

/* The operator's clone of the ops repo, checked out at the commit that the server uses. */
struct clone {
	struct client *client; /* connection to the server; borrowed */
	struct doc *server;    /* the server's answer to the `info` request */
	bool system;	       /* true if the server runs as opsdeck.service */
	char *dir;
	struct repo *repo;
	struct repo_head head;
	struct estate *accepted; /* the accepted configuration when the clone was opened */
};

/* Open the work tree `dir`, and pull from the server if that has its own repo. ERR_MISSING if `dir`
 * is NULL or git knows no author; ERR_CONFLICT if either side has commits that are not accepted.
 * The caller finishes *out in any case. */
int clone_open(struct clone *out, struct client *client, const char *dir, bool system,
	struct err *e) WARN_UNUSED;
void clone_finish(struct clone *c);
/* Pull the server's commits, and set c->head to the new head. git prints its own errors. */
int clone_pull(struct clone *c, struct err *e) WARN_UNUSED;

/* A commit for the server to make. Initialize with {0}. */
struct clone_commit {
	struct strmap files; /* maps each path to its new text */
	struct strmap moves; /* maps old paths to new ones; "" removes the file or directory */
	char *title, *reason;
};
void clone_commit_finish(struct clone_commit *commit);

/* Fail if the server would refuse the files: for an error (ERR_INPUT), or a secret. */
int clone_check(const struct clone *c, const struct strmap *files, struct err *e) WARN_UNUSED;
/*
 * Like clone_check, and also ERR_CONFLICT if the work tree has edits in a file that the commit
 * touches.
 */
int clone_check_commit(
	const struct clone *c, const struct clone_commit *commit, struct err *e) WARN_UNUSED;
/* Append the diff from the accepted files to the planned commit. False if nothing differs. */
bool clone_diff(struct buf *out, const struct clone *c, const struct strmap *files);
/*
 * Have the server make and accept the commit, and pull. The work tree may have the new text of a
 * file already; any other edit of that file is a conflict. Fails with the server's error, or git's.
 */
int clone_commit(struct clone *c, const struct clone_commit *commit, struct err *e) WARN_UNUSED;

/* Show the text and the question, and return 0 if the operator types `word`. With `assume_yes`,
 * only show the text. Otherwise ERR_REFUSED, or ERR_INPUT without a terminal. */
int clone_confirm(const struct buf *text, const char *question, const char *word, bool assume_yes,
	struct err *e) WARN_UNUSED;

#endif
