/*
 * The directory of the store, and the two files next to the database: the lock that keeps a second
 * server out, and the sequence number by which readers detect changes.
 */
#ifndef OPSDECK_STORE_LOCK_H
#define OPSDECK_STORE_LOCK_H

#include <stdint.h>

#include "base/err.h"

#define STORE_DB_NAME "store.db"
#define STORE_LOCK_NAME "store.lock"
#define STORE_SEQ_NAME "store.seq"

/* Create the directory with mode 2750, so that new files get its group and the group may read them.
 * ERR_REFUSED if it exists and belongs to another user. */
int make_store_dir(const char *dir, struct err *e) WARN_UNUSED;

/* Take the lock; closing *fd releases it. ERR_BUSY names the process that holds it. */
int lock_take(int *fd, const char *dir, struct err *e) WARN_UNUSED;

/* Open the file of the sequence number, or create it. The caller closes *fd, which is -1 after a
 * failure. */
int seq_open(int *fd, const char *dir, struct err *e) WARN_UNUSED;
void seq_write(int fd, int64_t seq);
/* Return the store's sequence number, or -1 if its file cannot be read. */
int64_t seq_read(const char *dir);

#endif
