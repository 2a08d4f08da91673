/*
 * The readers' copy of the store. Anybody who can open a database can hold a lock that stops its
 * writer, so other users get a file of their own: equal to the store, and updated after each
 * commit. If somebody locks it, the server makes a new one and goes on.
 *
 * dir/readers.db is a link to the copy in use, dir/readers-N.db.
 */
#ifndef OPSDECK_STORE_REPLICA_H
#define OPSDECK_STORE_REPLICA_H

#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"

struct clock;
struct copy;
struct db;

#define COPY_DB_NAME "readers.db"

/* Make a complete copy of `from`. If that fails, copy_tend says why and tries again. `dir` and
 * `clock` are borrowed. */
struct copy *copy_open(const char *dir, struct db *from, const struct clock *clock);
/* Readers keep the last state. NULL is allowed. */
void copy_close(struct copy *c);

/* Call these around each transaction on `from`. An error in copying does not reach the writer: it
 * only makes the copy outdated. */
void copy_before(struct copy *c);
void copy_after(struct copy *c);
/* True if readers see the last transaction. */
bool copy_is_current(const struct copy *c);

/* Replace a copy that could not be updated, a little at each call. *wait_ms says when to call
 * again; -1 = after the next transaction. Fails once with the reason when a copy becomes outdated.
 */
int copy_tend(struct copy *c, int64_t *wait_ms, struct err *e) WARN_UNUSED;

#endif
