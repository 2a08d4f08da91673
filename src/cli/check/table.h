/*
 * `opsdeck check table`: the list of all checks in checks/README.md.
 */
#ifndef OPSDECK_CLI_CHECK_TABLE_H
#define OPSDECK_CLI_CHECK_TABLE_H

#include <stdio.h>

#include "base/err.h"

struct strs;

/*
 * Prints the named checks, or all in dir, as a Markdown table. `lab` is the directory of the lab's
 * scripts, where lines like `turns CHECK ...` show which checks are tried on real faults; or NULL.
 * Fails, and prints nothing, if a check cannot be read.
 */
int check_table(FILE *out, const struct strs *names, const char *dir, const char *lab,
	struct err *e) WARN_UNUSED;

#endif
