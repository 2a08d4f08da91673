/*
 * Run the commands of due checks on their hosts and collect the output as samples. Each host gets
 * one request; several hosts run at once. If a host is cut off, the samples received so far are
 * kept, and the checks after the one at fault get a new request.
 *
 * The read key names the commands to the host's gate. Those that are not listed there yet, and need
 * no rights, are then sent with the apply key. A host without a gate gets a script.
 */
#ifndef OPSDECK_SERVER_SWEEP_COLLECT_H
#define OPSDECK_SERVER_SWEEP_COLLECT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "config/gate/gate.h"
#include "model/finding/sample.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "io/transport.h"

struct clock;
struct collect;
struct doc;
struct loop;

#define COLLECT_DEADLINES 4 /* all scripts of a host end within this many of its deadlines */

/* The host and its checks must stay valid until on_done; the array `checks` only during
 * collect_start. */
struct collect_item {
	const struct host *host;
	const struct check *const *checks;
	size_t check_count;
};

/* How a host was reached. */
struct collect_access {
	bool has_shell;			    /* the read login ran a script */
	char sums[2 * GATE_SUM_DIGITS + 1]; /* for gate_is_current; empty without a gate */
};

struct collect_result {
	const struct host *host;
	bool asked;	/* false if only `from: bastion` checks were due: no login was tried */
	bool reachable; /* the login worked and started the script */
	struct collect_access access;
	struct err error;	/* why the host was unreachable or cut off; else ERR_NONE */
	struct sample *samples; /* one for each command, in order; set to NULL to keep them */
	size_t sample_count;
	int64_t started_ms; /* monotonic */
	int64_t at_ms;	    /* wall time at the end */
	int64_t connect_ms;
};

/* Called once for each item when its host is done; never from within collect_start. */
typedef void collect_host_fn(void *arg, struct collect_result *r);
/* Called once after the last host. The collect is freed when this returns. */
typedef void collect_done_fn(void *arg);

/* A command as it is sent. */
struct collect_call {
	char *entry;
	char *input; /* or NULL */
};
/* Say how to list the watched files of a host. The members of *out then belong to the caller; also
 * after a failure. */
typedef int collect_watch_fn(void *arg, struct collect_call *out, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e);

struct collect_spec {
	struct loop *loop;
	const struct clock *clock;
	struct transport *const *transports; /* TRANSPORT_TYPE_COUNT of them */
	int parallel; /* hosts at once, apart from those that do not answer */
	const struct collect_item *items;
	size_t item_count;
	/* A map that remembers which hosts have no gate, to save a round trip. With NULL, all get
	 * scripts. */
	struct doc *without_gate;
	collect_watch_fn *watch; /* needed only if a check watches files */
	collect_host_fn *on_host;
	collect_done_fn *on_done; /* or NULL */
	void *arg;
};

/* host->deadline_ms limits the time of each script. The result is freed after on_done, or by
 * collect_cancel. */
struct collect *collect_start(const struct collect_spec *spec);
/* While paused, no further host is started. */
void collect_pause(struct collect *c, bool paused);
/* Stop without calling back. Not allowed after on_done. NULL is allowed. */
void collect_cancel(struct collect *c);

#endif
