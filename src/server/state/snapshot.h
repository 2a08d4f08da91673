/*
 * The server keeps a snapshot of the store up to date, a little at a time, because reading all
 * findings at once would stop it for a tenth of a second with a thousand hosts.
 *
 * These fail as reader_update does.
 */
#ifndef OPSDECK_SERVER_STATE_SNAPSHOT_H
#define OPSDECK_SERVER_STATE_SNAPSHOT_H

#include <stdbool.h>

#include "base/err.h"

struct server_core;
struct snapshot;

/* The current state. Borrowed until the next call of a function in this file; NULL on failure. */
const struct snapshot *core_snapshot(struct server_core *core, struct err *e) WARN_UNUSED;
/* The same, for a caller that changes or keeps it, and frees it. The server begins another. */
int core_take_snapshot(struct snapshot **out, struct server_core *core, struct err *e) WARN_UNUSED;
/* Call this after each event; `late` puts the work off by a round or two. Returns true if it should
 * be called again at once. */
bool core_tend_snapshot(struct server_core *core, bool late);

#endif
