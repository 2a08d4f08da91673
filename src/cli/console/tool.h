/*
 * Runs external programs such as ssh or ansible-inventory, found on $PATH, with the user's
 * environment.
 */
#ifndef OPSDECK_CLI_CONSOLE_TOOL_H
#define OPSDECK_CLI_CONSOLE_TOOL_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

struct buf;
struct child_result;

struct tool_spec {
	const struct strs *argv;  /* the command to run; argv[0] comes from tool_find */
	const struct strs *items; /* the program runs once per item, given as last argument */
	const struct strs *env;	  /* "NAME=VALUE", added to the user's environment; or NULL */
	const char *dir;	  /* working directory, or NULL to inherit ours */
	size_t out_max;	     /* maximum bytes of output; a program that prints more is killed */
	int64_t deadline_ms; /* time limit for each run */
	/* Optional callback that builds the arguments and stdin for each run, replacing `argv`. */
	void (*prepare)(void *arg, size_t item, struct strs *argv, struct buf *input);
};

/* Called after each run. Return -1 with an error to stop all other runs. */
typedef int tool_done_fn(void *arg, size_t item, struct child_result *r, struct err *e);

/*
 * Run the program for all items, several at a time, and wait for the runs. Fails if the user
 * presses ^C, a run cannot be started, or the callback fails.
 */
int tool_run(const struct tool_spec *spec, tool_done_fn *fn, void *arg, struct err *e) WARN_UNUSED;

#endif
