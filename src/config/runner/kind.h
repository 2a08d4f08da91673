/*
 * Reads steps/KIND.yml and KIND.sh, and makes the script for the runner from them. opsdeck-step(5)
 * has the format.
 */
#ifndef OPSDECK_ESTATE_RUNNER_KIND_H
#define OPSDECK_ESTATE_RUNNER_KIND_H

#include "base/err.h"
#include "model/fleet/check.h"

/* Add the kind of the file steps/KIND.yml to the catalogue. `shell` is the text of KIND.sh, or
 * NULL. ERR_INPUT with the file, line and column of the first mistake, or if the catalogue has that
 * name already. */
int kind_add(struct catalogue *c, const char *path, const char *text, size_t n, const char *shell,
	struct err *e) WARN_UNUSED;
/* Add the libraries and kinds in the folder steps/ of `datadir`. Stops at the first that cannot be
 * read. */
int kind_add_shipped(struct catalogue *c, const char *datadir, struct err *e) WARN_UNUSED;

#endif
