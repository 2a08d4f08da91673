#include "config.h"

#include "store/schema.h"

#include <inttypes.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/mem.h"
#include "io/db/db.h"

#define APPLICATION_ID 0x6f707364 /* "opsd": marks a database as ours */
#define OLDEST_VERSION 19

static const char schema[] =
#include "store/schema.sql.inc"
	;

/* Each SQL script raises the schema version by one, starting from OLDEST_VERSION. */
static const char *const migrations[] = {
#include "store/migrations/20.sql.inc"
	,
#include "store/migrations/21.sql.inc"
	,
#include "store/migrations/22.sql.inc"
	,
#include "store/migrations/23.sql.inc"
	,
#include "store/migrations/24.sql.inc"
	,
	NULL,
};

#define SCHEMA_VERSION (OLDEST_VERSION + (int)(sizeof migrations / sizeof *migrations) - 1)

/* Get the version, which is 0 for an empty database. Fail unless this program can use the store. */
static int read_version(int64_t *version, struct db *d, struct err *e)
{
	int64_t app, tables;

	*version = 0;
	if (db_one_int(&tables, 0, d, "SELECT count(*) FROM sqlite_schema", DB_NONE, e) != 0)
		return -1;
	if (tables == 0)
		return 0;
	if (db_one_int(version, 0, d, "PRAGMA user_version", DB_NONE, e) != 0 ||
		db_one_int(&app, 0, d, "PRAGMA application_id", DB_NONE, e) != 0)
		return -1;
	if (app != APPLICATION_ID)
		return err_set(e, ERR_INPUT,
			"store.db belongs to another program: move it away and start again");
	if (*version > SCHEMA_VERSION)
		return err_set(e, ERR_CONFLICT,
			"a newer opsdeck wrote this store (schema %" PRId64 ", not %d): "
			"install that version, or see \"Upgrade opsdeck\" in the guide",
			*version, SCHEMA_VERSION);
	if (*version < OLDEST_VERSION)
		return err_set(e, ERR_CONFLICT,
			"this store is too old to be upgraded (schema %" PRId64 "): "
			"move store.db away and start again",
			*version);
	return 0;
}

int schema_check(struct db *d, struct err *e)
{
	int64_t version;

	if (read_version(&version, d, e) != 0)
		return -1;
	if (version == 0)
		return err_set(e, ERR_MISSING, "the store is empty: no server has used it yet");
	if (version < SCHEMA_VERSION)
		return err_set(e, ERR_BUSY,
			"an older opsdeck wrote this store: start or restart the server to upgrade "
			"it");
	return 0;
}

enum err_code schema_check_file(const char *path, struct err *e)
{
	struct err why = {0};
	struct db *d;

	if (db_open(&d, path, DB_READ, "the store", &why) != 0 || schema_check(d, &why) != 0)
		err_set(e, why.code, "%s", why.msg);
	db_close(d);
	return why.code;
}

/* Run the scripts and set the version, in one transaction. Foreign keys are off meanwhile, so that
 * a script can replace a table without deleting the rows that refer to the table. */
static int run_scripts(struct db *d, const char *const *scripts, struct err *e)
{
	CLEANUP_FREE char *set_version = xasprintf(
		"PRAGMA application_id=%d; PRAGMA user_version=%d", APPLICATION_ID, SCHEMA_VERSION);
	int rc = 0;

	if (db_script(d, "PRAGMA foreign_keys=OFF", e) != 0 || db_begin(d, e) != 0)
		return -1;
	for (; rc == 0 && *scripts != NULL; scripts++)
		rc = db_script(d, *scripts, e);
	if (rc != 0 || db_script(d, set_version, e) != 0 || db_commit(d, e) != 0) {
		db_rollback(d);
		return -1;
	}
	return db_script(d, "PRAGMA foreign_keys=ON", e);
}

int schema_update(struct db *d, const char *path, struct err *e)
{
	CLEANUP_FREE char *copy = NULL;
	int64_t version;

	if (read_version(&version, d, e) != 0)
		return -1;
	if (version == SCHEMA_VERSION)
		return 0;
	if (version == 0)
		return run_scripts(d, (const char *[]){schema, NULL}, e);
	copy = xasprintf("%s.v%" PRId64, path, version);
	if (db_save(d, copy, e) != 0 ||
		run_scripts(d, &migrations[version - OLDEST_VERSION], e) != 0)
		return err_prefix(e, "cannot copy and upgrade the store; fix this and start again");
	return 0;
}
