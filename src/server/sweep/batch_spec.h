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
	const struct check **checks; /* allocated array; batch_start takes ownership */
	size_t check_count;
	bool routine; /* the samples need not be stored: see store_refresh_finding */
};

struct check_result {
	const struct check *check;
	bool judged; /* false if the host was unreachable: the old finding stays and ages */
	bool cut;    /* the host's deadline passed before its commands were done */
	struct judge_answer answer; /* on_host may take ownership of its members */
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
	struct batch_item *items; /* in fleet order; batch_start takes ownership */
	size_t item_count;
	/* Judge by the references as this plan would leave them. Borrowed; may be NULL. */
	const struct proposal *proposed;
	/* For an adoption; borrowed, and may be NULL. `release` is set if an operator will see the
	 * files: the path that they have named, without its first slash, or "". */
	const char *release, *also_watch;
	bool fresh;   /* evaluate the rules even if the output is unchanged */
	bool explain; /* also return how the finding came about */
	bool adopt;   /* also return live state as new reference files */
	bool store;
	const char *cause; /* recorded with state changes; copied; may be NULL */
	/* Both callbacks may be NULL. */
	void (*on_host)(void *arg, struct host_result *g);
	void (*on_done)(void *arg); /* called once; the batch is freed when it returns */
	void *arg;
};

#endif
