/*
 * The tables of the store. There is one schema: a store of another version is refused.
 */
#ifndef OPSDECK_STORE_SCHEMA_H
#define OPSDECK_STORE_SCHEMA_H

#include "base/err.h"

struct db;

/* Create the tables if the database is empty. ERR_CONFLICT if another version wrote the store,
 * ERR_INPUT if the database belongs to another program. */
int schema_create(struct db *d, struct err *e) WARN_UNUSED;

/* For readers: the same errors, and ERR_MISSING if the store is empty. */
int schema_check(struct db *d, struct err *e) WARN_UNUSED;

#endif
