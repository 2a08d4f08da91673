/*
 * Passes a project's data from one host to another, through the server's own connections. So
 * neither host needs a key to the other. The data is not stored here, and not read.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_COPY_H
#define OPSDECK_SERVER_CHANGE_APPLY_COPY_H

#include "config/proposal/job.h"
#include "server/change/apply/request.h"

struct copy;

/* Called once, from the event loop, with NULL after a success. The copy is freed by then. */
typedef void copy_done_fn(void *arg, const char *why);

/* Connect the first steps of two jobs that have been applied. All arguments are borrowed until the
 * end. Returns NULL if the copy cannot begin. */
struct copy *copy_start(const struct apply_env *env, const struct job *from, const struct job *to,
	copy_done_fn *fn, void *arg, struct err *e);
/* Stop it without calling the function. Accepts NULL. */
void copy_cancel(struct copy *c);

#endif
