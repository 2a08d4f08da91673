/*
 * The server keeps a snapshot of the store up to date, a little at a time, because reading all
 * findings in one step would stop it for a tenth of a second with a thousand hosts.  These fail as
 * reader_update does.
 */
#ifndef OPSDECK_SERVER_STATE_SNAPSHOT_H
#define OPSDECK_SERVER_STATE_SNAPSHOT_H

#include <stdbool.h>

#include "base/err.h"

struct server_core;
struct snapshot;

/* Return a current snapshot, valid until the next call to this module; NULL on failure. */
const struct snapshot *core_snapshot(struct server_core *core, struct err *e) WARN_UNUSED;
/* Like core_snapshot, but the caller owns the snapshot and must free it. */
int core_take_snapshot(struct snapshot **out, struct server_core *core, struct err *e) WARN_UNUSED;
/*
 * Update a part of the snapshot; call this after each event. `late` postpones the work by up to two
 * calls. Return true if work remains.
 */
bool core_tend_snapshot(struct server_core *core, bool late);

#endif
