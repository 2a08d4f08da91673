/*
 * Run given checks on given hosts: collect the commands' output, have the workers evaluate it, and
 * store the findings if asked to. The findings of a host are stored together, within two seconds.
 */
#ifndef OPSDECK_SERVER_SWEEP_BATCH_H
#define OPSDECK_SERVER_SWEEP_BATCH_H

#include "server/sweep/batch_spec.h"

/*
 * Find a host and one of its checks in the accepted configuration. ERR_MISSING if either is not
 * there, ERR_INPUT if the check does not apply to the host.
 */
int batch_find(const struct host **h, const struct check **c, const struct server_core *core,
	const char *host, const char *check, struct err *e) WARN_UNUSED;
/* Allocate a batch item for one check of one host. batch_start takes ownership of the item. */
struct batch_item *batch_one(const struct host *host, const struct check *check);

/* Start a batch. Callbacks only run later; the hosts and checks stay valid until on_done. */
struct check_batch *batch_start(const struct batch_spec *spec);
/* Give up on the hosts that have not answered yet. on_done is still called, later. */
void batch_stop(struct check_batch *g);
/* Stop all batches without calling back, when the server ends: after freeing the worker pools,
 * before freeing the transports. */
void batch_cancel_all(struct server_core *core);

/* True while any batch of checks is running. */
bool batch_is_busy(const struct server_core *core);

#endif
