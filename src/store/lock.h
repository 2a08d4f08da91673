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

/* Create the directory with mode 2750, so that new files belong to, and can be read by, the
 * directory's group. ERR_REFUSED if the directory exists and belongs to another user. */
int make_store_dir(const char *dir, struct err *e) WARN_UNUSED;

/* Take the store's lock until *fd is closed. ERR_BUSY names the process that holds the lock. */
int lock_take(int *fd, const char *dir, struct err *e) WARN_UNUSED;

/* Open or create the sequence number's file. The caller closes *fd, which is -1 on failure. */
int seq_open(int *fd, const char *dir, struct err *e) WARN_UNUSED;
void seq_write(int fd, int64_t seq);
/* Return the store's sequence number, or -1 if the number's file cannot be read. */
int64_t seq_read(const char *dir);

#endif
