/*
 * Remembers, for each finding in the store, a hash of the input it was made from and how long it is
 * valid. If the input has not changed, the check need not be judged again.
 *
 * The key is the SHA-256 of the check's body, the parameters, the previous facts, the reference
 * files and the raw samples (status, exit status, stdout, stderr), but not of the samples' times.
 */
#ifndef OPSDECK_JUDGE_WORKER_POOL_CACHE_H
#define OPSDECK_JUDGE_WORKER_POOL_CACHE_H

#include <stdint.h>

#include "base/hash.h"
#include "judge/judge.h"

struct pool_cache;

struct pool_cache *pool_cache_new(void);
void pool_cache_free(struct pool_cache *c);

/* Compute a request's cache key. `body_hash` is the hash of the check's active definition. */
void pool_cache_key(char out[SHA256_HEX], const struct judge_request *r, const char *body_hash);

/* True if the stored finding was made from input with the hash `key`, and has not expired. */
bool pool_cache_is_valid(const struct pool_cache *c, const char *host, const char *check,
	const char *key, int64_t now_ms);
/* Cache a finding's input hash. If valid_until_ms is 0, the entry does not expire. */
void pool_cache_put(struct pool_cache *c, const char *host, const char *check, const char *key,
	int64_t valid_until_ms);
void pool_cache_forget(struct pool_cache *c, const char *host, const char *check);

#endif
