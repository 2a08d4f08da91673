/*
 * Run the commands of due checks on their hosts and collect the output as samples. Each host gets
 * one request; hosts run in parallel. If a host is cut off, the samples received so far are kept,
 * and the checks after the check at fault get a new request. The read key names the commands to the
 * host's gate. Commands that are not listed there yet, and need no privileges, are then sent with
 * the apply key. A host without a gate gets a script. Commands on the bastion run meanwhile, or
 * afterwards if their check also runs commands on the host.
 */
#ifndef OPSDECK_SERVER_SWEEP_COLLECT_H
#define OPSDECK_SERVER_SWEEP_COLLECT_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "config/gate/gate.h"
#include "model/finding/sample.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "io/transport.h"
#include "server/sweep/batch_spec.h"

struct clock;
struct collect;
struct doc;
struct loop;

#define COLLECT_DEADLINES 4 /* total time for a host's requests, in multiples of its deadline */

struct collect_access {
	bool has_shell;			    /* true if the server's read key gets a shell */
	char sums[2 * GATE_SUM_DIGITS + 1]; /* checksums of the gate's files; empty if none */
};

struct collect_result {
	const struct host *host;
	bool asked;	/* true if a login was tried; false if all due checks run on the bastion */
	bool reachable; /* true if the login worked and started the script */
	bool is_gone;	/* true if the connection then broke, or a further login failed */
	struct collect_access access;
	struct err error;	/* why the host was unreachable or cut off; else ERR_NONE */
	struct sample *samples; /* each command's output; set to NULL to take ownership */
	size_t sample_count;
	int64_t started_ms; /* monotonic time when collection from the host began */
	int64_t at_ms;	    /* wall-clock time when collection from the host ended */
	int64_t connect_ms;
};

/* Called once for each host when all commands have ended; never from within collect_start. */
typedef void collect_host_fn(void *arg, struct collect_result *r);
/* Called once after the last host. The struct collect is freed when the callback returns. */
typedef void collect_done_fn(void *arg);

/* A check's command in the form that is sent to the host. */
struct collect_call {
	char *entry;
	char *input; /* the command's standard input, or NULL */
};
/* Build the command that lists a host's watched files. The caller always frees out's members. */
typedef int collect_watch_fn(void *arg, struct collect_call *out, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e);

/* Append a part of a command's standard input. */
typedef void collect_input_fn(void *arg, struct buf *out, const struct host *h,
	const struct check *c, const struct check_command *cmd);

struct collect_spec {
	struct loop *loop;
	const struct clock *clock;
	struct transport *const *transports; /* the ways to reach hosts, by enum transport_type */
	int parallel; /* maximum hosts to check in parallel, not counting unresponsive hosts */
	const struct batch_item *items; /* what to check; borrowed until the collection ends */
	size_t item_count;
	bool is_in_window; /* true if the commands with `in_window` are to run */
	/* Remembers which hosts have no gate, to save a round trip. If NULL, no gate is used. */
	struct doc *without_gate;
	collect_watch_fn *watch;     /* builds the request for watched files, if a check has any */
	collect_input_fn *reference; /* appends the check's reference; may be NULL */
	collect_input_fn *peers;     /* appends a line with the check's other hosts; may be NULL */
	collect_input_fn *majors;    /* appends the major updates that wait; may be NULL */
	collect_host_fn *on_host;
	collect_done_fn *on_done; /* called after the last host; may be NULL */
	void *arg;
};

/* Start running the checks' commands on their hosts. The returned object frees itself after its
 * last callback, or is freed by collect_cancel. */
struct collect *collect_start(const struct collect_spec *spec);
/* While paused, no further host is started. */
void collect_pause(struct collect *c, bool paused);
/* Cancel an unfinished collection without calling its callbacks. `c` may be NULL. */
void collect_cancel(struct collect *c);

#endif
