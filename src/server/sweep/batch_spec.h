/* The input and the results of a batch of checks (batch.h). */
#ifndef OPSDECK_SERVER_SWEEP_BATCH_SPEC_H
#define OPSDECK_SERVER_SWEEP_BATCH_SPEC_H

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
	bool routine; /* true for a routine run, whose raw command output need not be stored */
};

struct check_result {
	const struct check *check;
	bool judged; /* false if the host was unreachable: the old finding stays and ages */
	bool cut;    /* true if the host's deadline passed before the check's commands ended */
	struct judge_answer answer; /* the check's result; callbacks may take over its members */
};

/* The result for one host; valid until on_host returns. */
struct host_result {
	const struct host *host;
	bool reachable;
	bool lost;	  /* true if the host's findings could not be stored */
	struct err error; /* set if the host was unreachable or its run was cut short */
	struct check_result *checks;
	size_t check_count;
	struct sample *samples; /* the commands' raw output, which may contain secrets */
	size_t sample_count;
};

struct batch_spec {
	struct server_core *core;
	struct worker_pool *pool; /* the processes that evaluate checks; NULL = the server's own */
	struct batch_item *items; /* the hosts, in fleet order; batch_start takes ownership */
	size_t item_count;
	/* A plan whose reference updates the checks treat as committed. Borrowed; or NULL. */
	const struct proposal *proposed;
	bool is_applied; /* true if that plan has reached all of its hosts */
	/* For an adoption: the file that an operator asked to see (no leading slash; "" if no file
	 * was named, NULL if no operator asked), and an extra path to watch, or NULL. Both are
	 * borrowed. */
	const char *release, *also_watch;
	bool fresh;	   /* true to evaluate a check's rules even if the output is unchanged */
	bool explain;	   /* true to also return how the finding came about */
	bool adopt;	   /* true to also return the host's current state as new reference files */
	bool only_changes; /* true if files that equal their references need not be returned */
	bool with_pages;   /* true to also have the check services describe the pages of sites */
	bool store;
	const char *cause; /* cause to record with state changes; copied; may be NULL */
	/* Both callbacks are optional. */
	void (*on_host)(void *arg, struct host_result *g);
	void (*on_done)(void *arg); /* called after the last host; the batch is then freed */
	void *arg;
};

#endif
