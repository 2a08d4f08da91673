/*
 * The version of the store's tables, and the migration from older versions.
 *
 * To change a table or the meaning of a value, edit schema.sql, which creates a new store. Then
 * write migrations/N.sql, which turns version N-1 into N, and list that file in schema.c. Never
 * edit a migration that was released.
 */
#ifndef OPSDECK_STORE_SCHEMA_H
#define OPSDECK_STORE_SCHEMA_H

#include "base/err.h"

struct db;

/*
 * Succeed if the store has the current version. Otherwise the code is:
 *
 *   ERR_MISSING   the database is empty
 *   ERR_BUSY      the server has yet to migrate the store
 *   ERR_CONFLICT  the store is too new, or too old to be migrated
 *   ERR_INPUT     the database belongs to another program
 */
int schema_check(struct db *d, struct err *e) WARN_UNUSED;
/* Run schema_check on a file, which is opened read-only. Returns the error code, or ERR_NONE. */
enum err_code schema_check_file(const char *path, struct err *e);

/* Create the tables in an empty database, or migrate an older store in one transaction, after
 * copying the store from `path` to PATH.vN. After a failure or a crash, the store is unchanged. The
 * caller holds the store's lock. */
int schema_update(struct db *d, const char *path, struct err *e) WARN_UNUSED;

#endif
