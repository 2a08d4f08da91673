/*
 * Finds the folder in which an operator edits the ops repo.
 */
#ifndef OPSDECK_CMD_WORKTREE_H
#define OPSDECK_CMD_WORKTREE_H

#include "base/err.h"

struct buf;
struct cmd;

/* The repo itself if it has a work tree. If it is the server's bare repo, the clone around the
 * current folder. NULL if there is none. Heap. */
char *worktree_dir(const struct cmd *c);

/* Replace the fleet.yml in `dir`. ERR_CONFLICT if its text is no longer `before`. */
int worktree_write_fleet(const char *dir, const struct buf *before, const struct buf *after,
	struct err *e) WARN_UNUSED;

#endif
