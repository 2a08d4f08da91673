/*
 * src/config/runner/ has the runner, the root-owned script that makes every change on a host
 * (opsdeck-host.sh; read it first), and what is installed with it: the kinds of step (kind.h) and
 * the host's boundary (boundary.h). This header says where these files go.
 */
#ifndef OPSDECK_ESTATE_RUNNER_RUNNER_H
#define OPSDECK_ESTATE_RUNNER_RUNNER_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

#define RUNNER_VERSION "1" /* of the requests */
#define RUNNER_DIR "/usr/local/lib/opsdeck"
#define RUNNER RUNNER_DIR "/opsdeck-host"
#define GATE RUNNER_DIR "/opsdeck-gate" /* the only way to the runner */
#define RUNNER_BOUNDARY RUNNER_DIR "/boundary"
/* The helpers are the programs in src/host/, which checks call. They need no runner. */
#define HELPER_PREFIX RUNNER_DIR "/opsdeck-"
#define RUN_AS HELPER_PREFIX "as"
#define RUNNER_REFUSED "refused: " /* starts the line that says why it, or a kind, gives up */
#define RUNNER_PERMIT_MAX_S 43200
/* What the runner needs that a small BusyBox may lack. */
#define RUNNER_TOOLS "awk base64 cmp find mktemp readlink setsid sha256sum stat timeout"

/* The folder of the runner's copy for a host that is changed under the server's own account.
 * `state` is the server's folder. Heap. */
char *runner_own_folder(const char *state, const struct host *h);
/* A script that answers the request `watch` on a host without a runner, for the paths in its
 * arguments. Heap. */
char *runner_watch_alone(void);

/* Add the files below RUNNER_DIR: each relative path with its text. */
void runner_files(struct strmap *out, const struct catalogue *c, const struct host *h);
/* The same for the helpers. */
void runner_helpers(struct strmap *out);
/* Bring the copy in `folder` up to date, which runs with `-C folder` under our own account. Fails
 * as file_write does. */
int runner_copy(const char *folder, const struct catalogue *c, const struct host *h,
	struct err *e) WARN_UNUSED;

#endif
