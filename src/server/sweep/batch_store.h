/* The internal state of a batch of checks, and the storing of its results. For batch.c only. */
#ifndef OPSDECK_SERVER_SWEEP_BATCH_STORE_H
#define OPSDECK_SERVER_SWEEP_BATCH_STORE_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "server/sweep/batch_spec.h"
#include "server/sweep/collect.h"

/* Identifies the host and check to which a worker's answer belongs. */
struct ticket {
	struct host_run *host_run;
	size_t index;
	bool overtaken;	      /* true if a newer result of this check is already stored */
	int64_t unsampled_ms; /* deadline for storing raw output, if that was skipped; else 0 */
};

/* The state of one host while the checks' output is evaluated. */
struct host_run {
	struct check_batch *batch;
	struct host_result g;
	struct ticket *tickets;		       /* per check, the context for its worker's answer */
	int64_t started_ms, at_ms, connect_ms; /* the host's start, end and connection times */
	struct collect_access access;
	char *params;	/* the host's params as JSON */
	size_t waiting; /* number of checks that the workers have not evaluated yet */
	bool routine;	/* true if the commands' raw output need not be stored */
	bool is_gone;	/* see struct collect_result */
	bool removed;	/* true if the host is no longer in the fleet */
};

/* Findings of one host that another batch has stored. */
struct stored {
	char *host;
	struct strs checks;
	int64_t started_ms;
};

struct check_batch {
	struct check_batch *next, **link; /* links in the list of running batches */
	struct batch_spec spec;
	char *cause; /* the cause to record when a finding changes state; owned */
	struct collect *collect;
	struct loop_timer *later;
	bool collected;
	struct host_run **runs; /* hosts not yet stored; those with complete findings come first */
	size_t run_count, run_cap, judged_count;
	struct loop_timer *group; /* timer for storing the findings of finished hosts */
	int rests;		  /* how often storing the findings has been postponed */
	struct stored *others;	  /* results that concurrent batches of checks have stored */
	size_t other_count, other_cap;
};

/* Store the results of one or more judged hosts, and return the number of hosts. A failure is
 * logged, and marks the results as `lost`. `all` is the list of running batches. */
size_t batch_store(struct check_batch *g, struct check_batch *all);

#endif
