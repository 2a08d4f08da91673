/*
 * Judges one check in a worker process and waits for the answer. For commands that run without a
 * server.
 */
#ifndef OPSDECK_JUDGE_WORKER_ONESHOT_H
#define OPSDECK_JUDGE_WORKER_ONESHOT_H

#include "base/err.h"
#include "judge/judge.h"

struct check;
struct judge_worker;

/* Start the worker. Return -1 if it cannot be started or the check does not compile. */
int judge_worker_new(struct judge_worker **out, const struct check *c, struct err *e) WARN_UNUSED;
void judge_worker_free(struct judge_worker *w); /* does nothing if w is NULL */

/* Always return a finding. If the worker hangs or dies, the finding's state is unknown and the
 * summary says why. The caller finishes *out. */
void judge_worker_run(
	struct judge_worker *w, const struct judge_request *r, struct judge_answer *out);

#endif
