/*
 * Runs the operator's notify command once for each change of a finding's state, one after another,
 * with JSON on stdin. The store remembers which changes were already reported.
 */
#ifndef OPSDECK_NOTIFY_HOOK_H
#define OPSDECK_NOTIFY_HOOK_H

#include <stdbool.h>

#include "base/strs.h"

struct log;
struct loop;
struct notify;
struct transition;

struct notify_spec {
	struct loop *loop;
	const struct log *log;
	const struct strs *argv; /* argv[0] absolute; copied */
	const char *estate;	 /* copied; may be NULL */
	/* Get the oldest unreported transition and mark it as reported; its strings are taken.
	 * Return false if there is none. Only called when the command can run at once, so that a
	 * crash loses at most one report. */
	bool (*next)(void *arg, struct transition *out);
	void *arg;
};

struct notify *notify_new(const struct notify_spec *spec);
/* Kills a running command. NULL is allowed. */
void notify_free(struct notify *n);

/* Check for unreported transitions. */
void notify_wake(struct notify *n);

struct server_core;
/* Set up core->notify if serve.yml names a command, and report what a crashed server left. */
void notify_start(struct server_core *core);
/* Call after the store may have changed. Without a notify command, transitions are marked as
 * reported, so that a command added later does not get old ones. */
void notify_news(struct server_core *core);

#endif
