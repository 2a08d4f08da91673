/*
 * Finds out what hosts run, for `opsdeck host enrol`. The `detect` key of each check names paths to
 * look for and commands that print values for its params. Needs no server, no sudo and no store.
 */
#ifndef OPSDECK_SWEEP_SCAN_H
#define OPSDECK_SWEEP_SCAN_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "io/transport.h"

struct doc;
struct loop;

struct scan_host {
	const struct host *host;
	/* The results, which the caller frees. They are complete only without an error. */
	struct strs paths;  /* those that exist, of the checks and of sudoers_paths */
	struct doc *checks; /* {CHECK: {PARAM: {value: X} or {why: TEXT}}}; untrusted */
	struct err error;
};

struct scan_spec {
	struct loop *loop;
	struct transport *transport; /* for all hosts */
	const struct catalogue *catalogue;
	const char *self; /* the program, to start a worker */
	struct scan_host **hosts;
	size_t host_count;
};

/* Run the loop until all hosts are scanned. Fails only for a mistake in a check's `detect`. */
int scan_hosts(const struct scan_spec *spec, struct err *e) WARN_UNUSED;

#endif
