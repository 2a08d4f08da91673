/* The handle of an open database. Private to this directory. */
#ifndef OPSDECK_IO_DB_HANDLE_H
#define OPSDECK_IO_DB_HANDLE_H

#include <stddef.h>
#include <sys/types.h>

#include <sqlite3.h>

#include "io/db/db.h"

struct db {
	sqlite3 *handle;
	char *path, *what;
	enum db_mode mode;
	dev_t dev;
	ino_t ino;
	int wal_excess; /* pages by which the WAL is too large; positive if a checkpoint is due */
	struct db_rows **cache;
	size_t cache_count, cache_cap;
	db_test_fn *test;
	void *test_arg;
};

/* Put SQLite's error `rc` into words. `doing` completes "cannot ...". Returns -1. */
int db_fail(struct err *e, const struct db *d, int rc, const char *doing);

#endif
