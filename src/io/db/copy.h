/*
 * Copies a database to a second file, and then replays each transaction's changes there.
 *
 * These fail as the functions of db.h do, and then set *out to NULL.
 */
#ifndef OPSDECK_IO_DB_COPY_H
#define OPSDECK_IO_DB_COPY_H

#include "base/err.h"
#include "io/db/db.h"

struct db_copy;
struct db_changes;

/* Start to copy `from` to a new file, including writes made meanwhile. db_copy_end frees *out. */
int db_copy_start(struct db_copy **out, struct db *from, const char *path, const char *what,
	struct err *e) WARN_UNUSED;
/* Copy about 1 MiB more. Returns 1 if the copy is complete, 0 if not yet. */
int db_copy_step(struct db_copy *c, struct err *e) WARN_UNUSED;
/* Close the copy of the database, whether complete or not. NULL is allowed. */
void db_copy_end(struct db_copy *c);

/* Record the changes of the next transaction. Free *out with db_changes_free. */
int db_changes_record(struct db_changes **out, struct db *d, struct err *e) WARN_UNUSED;
/* Apply recorded changes to a copy. ERR_CONFLICT if the copy has diverged from the original. */
int db_changes_apply(struct db_changes *c, struct db *copy, struct err *e) WARN_UNUSED;
void db_changes_free(struct db_changes *c);

#endif
