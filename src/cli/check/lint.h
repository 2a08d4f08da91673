/*
 * `opsdeck check lint` reports bad practice in checks that are otherwise valid. It runs none of
 * their commands.
 */
#ifndef OPSDECK_CLI_CHECK_LINT_H
#define OPSDECK_CLI_CHECK_LINT_H

#include <stdio.h>

struct strs;

struct check_lint_spec {
	const char *dir;
	const char *runbooks;
	const char *repo;    /* ops repo for whose hosts sudo commands are validated, or NULL */
	const char *datadir; /* directory with the shipped checks */
};

/* Lints the named checks, or all in dir, and prints a line for each fault. Returns the exit status:
 * 0 for no fault, 1 for faults, 2 when a check cannot be read. */
int check_lint_main(const struct strs *names, const struct check_lint_spec *spec, FILE *out);

#endif
