#include "config.h"

#include "store/schema.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "io/db/db.h"

#define APPLICATION_ID 0x6f707364 /* "opsd": marks a database as ours */
#define SCHEMA_VERSION 19	  /* raise it whenever a table changes */

static const char schema[] =
#include "store/schema.sql.inc"
	;

/* Fail unless the database is empty or has our schema. */
static int inspect(bool *empty, struct db *d, struct err *e)
{
	int64_t version, app, tables;

	if (db_one_int(&version, 0, d, "PRAGMA user_version", DB_NONE, e) != 0 ||
		db_one_int(&app, 0, d, "PRAGMA application_id", DB_NONE, e) != 0 ||
		db_one_int(&tables, 0, d, "SELECT count(*) FROM sqlite_schema", DB_NONE, e) != 0)
		return -1;
	*empty = tables == 0;
	if (*empty)
		return 0;
	if (app != APPLICATION_ID)
		return err_set(e, ERR_INPUT,
			"store.db belongs to another program: move it away and start again");
	if (version != SCHEMA_VERSION)
		return err_set(e, ERR_CONFLICT,
			"%s opsdeck wrote this store (schema %" PRId64 ", not %d): "
			"run that version, or move store.db away and start again",
			version > SCHEMA_VERSION ? "a newer" : "an older", version, SCHEMA_VERSION);
	return 0;
}

static int create_tables(struct db *d, struct err *e)
{
	char sql[80];

	if (db_script(d, schema, e) != 0)
		return err_prefix(e, "cannot create the store");
	/* Pragmas take no arguments. */
	snprintf(sql, sizeof sql, "PRAGMA application_id=%d; PRAGMA user_version=%d",
		APPLICATION_ID, SCHEMA_VERSION);
	return db_script(d, sql, e);
}

int schema_create(struct db *d, struct err *e)
{
	bool empty = false;

	if (db_begin(d, e) != 0)
		return -1;
	if (inspect(&empty, d, e) != 0 || (empty && create_tables(d, e) != 0)) {
		db_rollback(d);
		return -1;
	}
	return db_commit(d, e);
}

int schema_check(struct db *d, struct err *e)
{
	bool empty = false;

	if (inspect(&empty, d, e) != 0)
		return -1;
	if (empty)
		return err_set(e, ERR_MISSING, "the store is empty: no server has used it yet");
	return 0;
}
