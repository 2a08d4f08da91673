/*
 * src/judge/worker/ has the sandboxed processes that judge, and their limits. This is the server's
 * side: it starts the workers, sends them the catalogue and raw samples, receives answers, and
 * replaces a worker that dies or hangs. Read worker.h next, then sandbox.h.
 */
#ifndef OPSDECK_JUDGE_WORKER_POOL_H
#define OPSDECK_JUDGE_WORKER_POOL_H

#include <stddef.h>
#include <stdint.h>

#include "judge/judge.h"
#include "judge/worker/pool_calls.h"

struct catalogue;
struct log;
struct loop;
struct worker_pool;

struct pool_spec {
	struct loop *loop;
	const struct log *log; /* where to log errors; may be NULL */
	const char *self;      /* absolute path of opsdeck, for running `opsdeck worker` */
	const void *key;       /* the key for redaction tokens; copied */
	size_t key_len;
	int workers;	     /* maximum number of workers; 0 means the default, 2 */
	int64_t deadline_ms; /* CPU time limit for judging one request; 0 means 10 s */
	int64_t load_ms;     /* CPU time limit for loading all checks; 0 means 5 minutes */
	/* True if the first checks to be loaded are known to compile, because they were in use
	 * before a restart. Each is then compiled on first use instead of during loading. */
	bool known;
};

/* Create a pool. Workers start only when a catalogue is loaded. */
struct worker_pool *pool_new(const struct pool_spec *spec);
/* Kill the workers. No callback is called afterwards. NULL is fine. */
void pool_free(struct worker_pool *p);

/* Load a catalogue (copied). A new worker compiles what has changed, then replaces the old workers,
 * which keep working until then. fn (may be NULL) is called once, from the loop. If another load
 * starts before this one is done, fn gets ERR_CONFLICT. */
void pool_load(struct worker_pool *p, const struct catalogue *c, pool_loaded_fn *fn, void *arg);

/* Judge a check. fn is called exactly once, from the loop, never from within this function. fn
 * always gets a finding: if the check cannot be judged, the state is unknown and the summary says
 * why. While a catalogue loads, requests for changed checks wait. */
void pool_judge(
	struct worker_pool *p, const struct judge_request *r, pool_judged_fn *fn, void *arg);
/*
 * Tell the pool that a finding was stored. The same input is then answered with `unchanged` until
 * the finding expires, or until `until_ms` if that is not 0.
 */
void pool_stored(struct worker_pool *p, const struct judge_answer *a, int64_t until_ms);
/* Report that the store no longer has a finding of this check. */
void pool_forget(struct worker_pool *p, const char *host, const char *check);

struct pool_stats {
	uint64_t judged, unchanged, restarts, set_aside;
};
struct pool_stats pool_stats(const struct worker_pool *p);

#endif
