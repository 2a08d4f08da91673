/*
 * `opsdeck check lint`: what the reader of check.yml accepts but a good check avoids. Runs no
 * command of the check.
 */
#ifndef OPSDECK_CLI_CHECK_LINT_H
#define OPSDECK_CLI_CHECK_LINT_H

#include <stdio.h>

struct strs;

struct check_lint_spec {
	const char *dir;      /* the directory of checks */
	const char *runbooks; /* the directory of runbooks */
	const char *repo; /* an ops repo for whose hosts root's commands must be valid; or NULL */
	const char *datadir; /* the shipped checks */
};

/* Lints the named checks, or all in dir, and prints a line for each fault. Returns the exit status:
 * 0 for no fault, 1 for faults, 2 when a check cannot be read. */
int check_lint_main(const struct strs *names, const struct check_lint_spec *spec, FILE *out);

#endif
