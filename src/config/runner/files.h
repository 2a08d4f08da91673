/*
 * The text of the runner, and of the files that are installed with it.
 */
#ifndef OPSDECK_CONFIG_RUNNER_FILES_H
#define OPSDECK_CONFIG_RUNNER_FILES_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

/* The directory of the runner's copy for a host that is changed under the server's own account.
 * `state` is the server's directory. Heap. */
char *runner_own_dir(const char *state, const struct host *h);
/* A script that answers the request `watch` on a host without a runner, for the paths in its
 * arguments. Heap. */
char *runner_watch_alone(void);

/* Add the files below RUNNER_DIR: each relative path with its text. */
void runner_files(struct strmap *out, const struct catalogue *c, const struct host *h);
/* The same for the helpers. */
void runner_helpers(struct strmap *out);
/* Bring the copy in `directory` up to date, which runs with `-C directory` under our own account.
 * Fails as file_write does. */
int runner_copy(const char *directory, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;

#endif
