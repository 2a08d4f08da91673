/*
 * Callbacks of the worker pool.
 */
#ifndef OPSDECK_JUDGE_WORKER_POOL_CALLS_H
#define OPSDECK_JUDGE_WORKER_POOL_CALLS_H

#include "base/err.h"

struct judge_answer;
struct strs;

/* Called when a catalogue has been loaded. `names` and `texts` list the checks that do not compile,
 * and why. The pool keeps using the last version that compiled; without such a version the check's
 * findings are unknown. `error` is set if no worker could start with the catalogue; the previous
 * catalogue stays active. */
typedef void pool_loaded_fn(
	void *arg, const struct strs *names, const struct strs *texts, const struct err *error);

/* Receives a worker's answer, which the pool frees after the call. To keep a member of the answer,
 * copy the member and zero the original. */
typedef void pool_judged_fn(void *arg, struct judge_answer *a);

#endif
