/*
 * What a batch keeps about its hosts, and how it stores their results. For batch.c only.
 */
#ifndef OPSDECK_SERVER_SWEEP_BATCH_STORE_H
#define OPSDECK_SERVER_SWEEP_BATCH_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "server/sweep/batch_spec.h"
#include "server/sweep/collect.h"

/* The check of a host_run that an answer belongs to. */
struct ticket {
	struct host_run *host_run;
	size_t index;
	bool overtaken;	      /* a newer result is stored already */
	int64_t unsampled_ms; /* it was stored without its samples, which are due then; or 0 */
};

/* One host whose samples are being judged. */
struct host_run {
	struct check_batch *batch;
	struct host_result g;
	struct ticket *tickets;		       /* one for each check */
	int64_t started_ms, at_ms, connect_ms; /* as in collect_result */
	struct collect_access access;
	char *params;	/* the host's params as JSON */
	size_t waiting; /* judgements not finished yet */
	bool routine;	/* as in batch_item */
	bool gone;	/* it has left the fleet */
};

/* Findings of one host that another batch has stored. */
struct stored {
	char *host;
	struct strs checks;
	int64_t started_ms;
};

struct check_batch {
	struct check_batch *next, **link; /* in the list of those that run */
	struct batch_spec spec;
	char *cause; /* the spec's, owned */
	struct collect *collect;
	struct loop_timer *later;
	bool collected;
	struct host_run **runs; /* not finished yet; first those that are judged */
	size_t run_count, run_cap, judged_count;
	struct loop_timer *group; /* stores these */
	int rests;		  /* how often `group` has been put off */
	struct stored *others;	  /* since this one started */
	size_t other_count, other_cap;
};

/* Store the first runs that are judged, at least one, and return their number. A failure is logged,
 * and sets `lost`. `all` is the list of running batches. */
size_t batch_store(struct check_batch *g, struct check_batch *all);

#endif
