/* The input and the results of a batch of checks (batch.h). */
#ifndef OPSDECK_SERVER_SWEEP_BATCH_SPEC_H
#define OPSDECK_SERVER_SWEEP_BATCH_SPEC_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "judge/judge.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

struct proposal;
struct server_core;
struct worker_pool;

struct batch_item {
	const struct host *host;
	const struct check **checks; /* the checks to run; batch_start takes the array over */
	size_t check_count;
	bool routine; /* the samples need not be stored: see store_refresh_finding */
};

struct check_result {
	const struct check *check;
	bool judged; /* false if the host was unreachable: the old finding stays and ages */
	bool cut;    /* the host's deadline passed before the check's commands ended */
	struct judge_answer answer; /* the on_host callback may take over the answer's members */
};

/* The result for one host; valid until on_host returns. */
struct host_result {
	const struct host *host;
	bool reachable;
	bool lost;	  /* the host's findings could not be stored */
	struct err error; /* set if the host was unreachable or its run was cut short */
	struct check_result *checks;
	size_t check_count;
	struct sample *samples; /* not redacted, so they may hold secrets */
	size_t sample_count;
};

struct batch_spec {
	struct server_core *core;
	struct worker_pool *pool; /* NULL to use the server's worker pool */
	struct batch_item *items; /* the hosts, in fleet order; batch_start takes ownership */
	size_t item_count;
	/* Judge by the references as this plan would leave them. Borrowed; may be NULL. */
	const struct proposal *proposed;
	/* Paths for an adoption; both are borrowed, and may be NULL. `release` is set only if an
	 * operator will see the files, and is the path that they named (without leading slash) or
	 * "". */
	const char *release, *also_watch;
	bool fresh;   /* evaluate the rules even if the output is unchanged */
	bool explain; /* also return how the finding came about */
	bool adopt;   /* also return live state as new reference files */
	bool store;
	const char *cause; /* cause to record with state changes; copied; may be NULL */
	/* on_host and on_done may be NULL. */
	void (*on_host)(void *arg, struct host_result *g);
	void (*on_done)(void *arg); /* called once; the batch is freed when it returns */
	void *arg;
};

#endif
