/*
 * The readers' replica of the store. Anybody who can open a database can hold a lock that stops the
 * writer, so other users get a file of their own: equal to the store, and updated after each
 * commit. If somebody locks the replica, the server makes a new replica and goes on.
 *
 * dir/readers.db is a link to the replica in use, dir/readers-N.db.
 */
#ifndef OPSDECK_STORE_REPLICA_H
#define OPSDECK_STORE_REPLICA_H

#include <stdint.h>

#include "base/err.h"

struct clock;
struct replica;
struct db;

#define REPLICA_DB_NAME "readers.db"

/* Make a complete replica of `from`. If that fails, replica_tend says why and tries again. `dir`
 * and `clock` are borrowed. */
struct replica *replica_open(const char *dir, struct db *from, const struct clock *clock);
/* Stop updating the replica; its file remains readable. `c` may be NULL. */
void replica_close(struct replica *c);

/* Call these before and after each transaction of the store, to copy the transaction to the
 * replica. If copying fails, the transaction still succeeds, and the replica becomes outdated. */
void replica_before(struct replica *c);
void replica_after(struct replica *c);
/* True if readers see the last transaction. */
bool replica_is_current(const struct replica *c);

/* Checkpoint the replica's write-ahead log if due; see db_checkpoint_if_due. */
bool replica_checkpoint(struct replica *c, bool idle);

/* Replace a replica that could not be updated, a little at each call. *wait_ms says when to call
 * again; -1 = after the next transaction. Fails once with the reason when a replica becomes
 * outdated.
 */
int replica_tend(struct replica *c, int64_t *wait_ms, struct err *e) WARN_UNUSED;

#endif
