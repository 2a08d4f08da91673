/*
 * `opsdeck demo`: invented hosts behind a real server, in a temporary directory (directory.h). The
 * server plays the events of demo/story.yml (story.h) when they are due. The past ones take
 * seconds, so the build plays them and records the result; after a cross build, each start does.
 * The hosts are directories (world.h, commands.h). Read story.h next.
 */
#ifndef OPSDECK_CLI_DEMO_DEMO_H
#define OPSDECK_CLI_DEMO_DEMO_H

#include <sys/types.h>

#include "base/err.h"

struct demo_clock;

struct demo {
	char *directory;
	char *state, *socket, *visit; /* paths that the cockpit uses */
	struct demo_clock *clock;
	pid_t server;
	int line; /* socket whose closing makes the demo's server clean up and exit */
	int log;  /* the server's stderr */
};

/* Start the demo's server, and wait until it has replayed the past events. The demo's clock then
 * runs, unless `stopped` is set. Changes the environment to hide the user's settings and keys from
 * this process. Call demo_stop whatever the result. */
int demo_start(struct demo *d, bool stopped, struct err *e) WARN_UNUSED;
/* Stop the server and remove the directory. If the server failed, print its log and return false.
 */
bool demo_stop(struct demo *d);

#endif
