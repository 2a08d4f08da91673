/*
 * Finds the folder of checks that a command works on.
 */
#ifndef OPSDECK_CMD_CHECK_DIR_H
#define OPSDECK_CMD_CHECK_DIR_H

#include "cmd/options.h"

struct cmd;

extern const struct cmd_option opt_dir;

/* --dir, else checks/ in the ops repo (see check_dir_repo), else ./checks. Heap. */
char *check_dir_own(const struct cmd *c);
/* --dir, else the shipped checks. Heap. */
char *check_dir_shipped(const struct cmd *c);
/* The runbooks folder next to `dir`. Heap. */
char *check_dir_runbooks(const char *dir);
/* The ops repo from --repo or around the current folder. Heap, or NULL. */
char *check_dir_repo(const struct cmd *c);

#endif
