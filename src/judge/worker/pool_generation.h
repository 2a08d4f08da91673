/*
 * One version of the catalogue as the pool loads it: the LOAD frame for the workers, and the
 * callback to call when it is loaded.
 */
#ifndef OPSDECK_JUDGE_WORKER_POOL_GENERATION_H
#define OPSDECK_JUDGE_WORKER_POOL_GENERATION_H

#include "base/buf.h"
#include "base/strs.h"
#include "judge/worker/pool_calls.h"

struct catalogue;

struct generation {
	int refs;
	struct buf frame; /* the encoded PACKET_LOAD for new workers */
	struct strs names, hashes, bodies;
	pool_loaded_fn *fn;
	void *arg;
	bool notified;
	int fails; /* number of workers that died while loading this catalogue */
};

/* Create a reference-counted version of the catalogue. The caller owns one reference. */
struct generation *generation_new(const struct catalogue *c, pool_loaded_fn *fn, void *arg);
struct generation *generation_hold(struct generation *g);
void generation_drop(struct generation *g); /* releases a reference; g may be NULL */

/* Build the LOAD frame, replacing an existing one. ERR_LIMIT if it is too large. */
int generation_encode(struct generation *g, const struct strmap *good, const void *key,
	size_t key_len, struct err *e) WARN_UNUSED;
/* Call the function that waits for the catalogue to load. Further calls do nothing. */
void generation_notify(struct generation *g, const struct strs *names, const struct strs *texts,
	const struct err *error);
/* Return the SHA-256 of the check's body, or "" if the catalogue does not have the check. */
const char *generation_hash(const struct generation *g, const char *check);

/* Remember the check definitions that compiled. `problems` names the checks that did not. */
void good_bodies_keep(struct strmap *good, const struct generation *g, const struct strs *problems);

#endif
