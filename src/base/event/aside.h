/*
 * Keeps the event loop from waiting for work on long texts, such as a diff. The work runs in a copy
 * of this process, for one task at a time. Work on short texts is done at once.
 */
#ifndef OPSDECK_BASE_EVENT_ASIDE_H
#define OPSDECK_BASE_EVENT_ASIDE_H

#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"

#define ASIDE_FROM_BYTES 16384

struct aside;
struct loop;

struct aside_task {
	size_t bytes; /* the size of the texts; below ASIDE_FROM_BYTES, no process is started */
	/* Optional. Runs in this process right before `work`, with no other event between them. */
	int (*prepare)(void *arg, struct err *e);
	/* May only read memory: its changes can be lost, and it has no store, git or sockets. */
	int (*work)(void *arg, struct buf *out, struct err *e);
	/* Gets the output of `work`, which it may take, or an error. */
	void (*done)(void *arg, struct buf *out, const struct err *e);
	void *arg;
};

struct aside *aside_new(struct loop *loop);
/* End the running task, and drop those that wait. Their `done` is not called. NULL is fine. */
void aside_free(struct aside *a);

/* Call the task's `done` exactly once, possibly before returning. If `a` is NULL, or no process can
 * be started, the work is done in this process. */
void aside_run(struct aside *a, const struct aside_task *task);

#endif
