/*
 * The server keeps a snapshot of the store up to date, a little at a time, because reading all
 * findings in one step would block the server for a tenth of a second with a thousand hosts. The
 * functions fail if the store cannot be read.
 */
#ifndef OPSDECK_SERVER_STATE_SNAPSHOT_H
#define OPSDECK_SERVER_STATE_SNAPSHOT_H

#include "base/err.h"

struct server_core;
struct snapshot;
struct strmap;

/* Return a current snapshot, valid until the next call to this module; NULL on failure. */
const struct snapshot *core_snapshot(struct server_core *core, struct err *e) WARN_UNUSED;
/* Like core_snapshot, but the caller owns the snapshot and must free it. */
int core_take_snapshot(struct snapshot **out, struct server_core *core, struct err *e) WARN_UNUSED;
/*
 * Update a part of the in-memory snapshot of the store; call this after each event. A busy server
 * sets `late` to skip up to two updates. Return true if work remains.
 */
bool core_tend_snapshot(struct server_core *core, bool late);
/* Add to *out each host whose change is unresolved and may still be rolled back, with a text that
 * tells the operator what to do. */
int core_unsettled_hosts(struct strmap *out, struct server_core *core, struct err *e) WARN_UNUSED;

#endif
