/*
 * Finds the ops repo, the store and the socket from options, environment and current directory.
 */
#ifndef OPSDECK_CLI_COMMON_PATHS_H
#define OPSDECK_CLI_COMMON_PATHS_H

#include "base/err.h"

/* The absolute paths that a command works with. Free them with paths_finish. */
struct paths {
	char *repo; /* the ops repo; NULL if the systemd service's serve.yml names none */
	char *state;
	char *socket; /* path of the server's socket; NULL in the view of all sites */
	char *config; /* path of serve.yml; if NULL, the state directory is searched */
	bool system;  /* true if systemd manages the server, so clients must not start it */
};

struct paths_hints {
	const char *repo, *state, *socket, *config; /* paths from the command line, or NULL */
};

/* Find the paths of the ops repo, store and socket. ERR_MISSING if there is no ops repo. The caller
 * finishes *out, which is empty after a failure. */
int paths_find(struct paths *out, const struct paths_hints *hints, struct err *e) WARN_UNUSED;
void paths_finish(struct paths *p);

/*
 * The default state directory of an ops repo: .../opsdeck/ and the first 12 hex digits of the
 * SHA-256 of the repo's real path. Caller frees.
 */
char *paths_state(const char *repo);
/* Like paths_state, for the user with this home directory. Caller frees. */
char *paths_state_of(const char *home, const char *repo);

/*
 * The current directory or its nearest parent that has both .git and fleet.yml. NULL if none.
 * Caller frees.
 */
char *paths_around(void);
/*
 * The directory in which an operator edits the ops repo: the repo itself if it has a work tree, or
 * else the clone around the current directory. NULL if none. Caller frees.
 */
char *paths_worktree(const struct paths *p);

#endif
