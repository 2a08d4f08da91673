/*
 * The text of the runner, and of the files that are installed with it.
 */
#ifndef OPSDECK_CONFIG_RUNNER_FILES_H
#define OPSDECK_CONFIG_RUNNER_FILES_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

/* Return where an on-demand server keeps its copy of the runner, below `state`. Caller frees. */
char *runner_own_dir(const char *state, const struct host *h);
/* Return a script that lists watched files on a host without a runner. Caller frees. */
char *runner_watch_alone(void);

/* Add the files below RUNNER_DIR: each relative path with its text. */
void runner_files(struct strmap *out, const struct catalogue *c, const struct host *h);
/* Like runner_files, for the helper programs that checks call. */
void runner_helpers(struct strmap *out);
/* Update the local copy of the runner in `directory`. That copy runs under the server's own
 * account, with `-C directory`. Fails as file_write does. */
int runner_copy(const char *directory, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;

#endif
