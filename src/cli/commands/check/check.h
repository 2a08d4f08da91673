/*
 * The `check` subcommands, for people who write checks. This directory decides which directory of
 * checks the subcommands work on, and how results are printed. src/cli/check does the work.
 */
#ifndef OPSDECK_CLI_COMMANDS_CHECK_CHECK_H
#define OPSDECK_CLI_COMMANDS_CHECK_CHECK_H

#include <stdio.h>

#include "base/err.h"
#include "cli/common/options.h"

struct cmd;

extern const struct cmd_option opt_dir;

/* Return --dir, or else checks/ in the ops repo, or else ./checks. Caller frees. */
char *check_dir_own(const struct cmd *c);
/* Return --dir, or else the directory of the shipped checks. Caller frees. */
char *check_dir_shipped(const struct cmd *c);
/* The runbooks directory next to `dir`. Caller frees. */
char *check_dir_runbooks(const char *dir);
/* The ops repo from --repo or around the current directory. NULL if none. Caller frees. */
char *check_dir_repo(const struct cmd *c);

/* Run `write`, which prints a report to `out` and returns an exit status. Under --json, print the
 * map {ok, lines} instead. Returns that status, or -1 if there is no memory for the report. */
typedef int check_report_fn(const struct cmd *c, FILE *out);
int check_report(const struct cmd *c, check_report_fn *write, struct err *e) WARN_UNUSED;

#endif
