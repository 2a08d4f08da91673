/*
 * Reads steps/TYPE.yml and TYPE.sh, and makes the script for the runner from them. opsdeck-step(5)
 * has the format.
 */
#ifndef OPSDECK_CONFIG_RUNNER_LOAD_STEP_TYPE_H
#define OPSDECK_CONFIG_RUNNER_LOAD_STEP_TYPE_H

#include "base/err.h"
#include "model/fleet/check.h"

/* Add the type of the file steps/TYPE.yml to the catalogue. `shell` is the text of TYPE.sh, or
 * NULL. ERR_INPUT with the file, line and column of the first error, or if the catalogue has that
 * name already. */
int type_add(struct catalogue *c, const char *path, const char *text, size_t n, const char *shell,
	struct err *e) WARN_UNUSED;
/* Add the libraries and step types in `datadir`/steps/. Stops at the first error. */
int type_add_shipped(struct catalogue *c, const char *datadir, struct err *e) WARN_UNUSED;

#endif
