#include "config.h"

#include "io/db/copy.h"

/* sqlite3.h declares the session extension only if these macros are defined. */
#define SQLITE_ENABLE_SESSION 1
#define SQLITE_ENABLE_PREUPDATE_HOOK 1

#include <stdlib.h>

#include <sqlite3.h>

#include "base/mem.h"
#include "io/db/handle.h"

#define PAGES_A_STEP 1024 /* number of database pages (1 KiB each) to copy in one step */

struct db_copy {
	struct db *to;
	sqlite3_backup *backup;
};

int db_copy_start(
	struct db_copy **out, struct db *from, const char *path, const char *what, struct err *e)
{
	struct db_copy *c = xcalloc(1, sizeof *c);

	*out = NULL;
	/* Copy with an in-memory journal: a WAL would write every page of the new file twice. */
	if (db_open(&c->to, path, DB_WRITE, what, e) != 0 ||
		db_script(c->to, "PRAGMA journal_mode=MEMORY; PRAGMA synchronous=OFF", e) != 0) {
		db_copy_end(c);
		return -1;
	}
	c->backup = sqlite3_backup_init(c->to->handle, "main", from->handle, "main");
	if (c->backup == NULL) {
		db_fail(e, c->to, sqlite3_errcode(c->to->handle), "copy the database");
		db_copy_end(c);
		return -1;
	}
	*out = c;
	return 0;
}

int db_copy_step(struct db_copy *c, struct err *e)
{
	int rc = sqlite3_backup_step(c->backup, PAGES_A_STEP);

	if (rc == SQLITE_OK)
		return 0;
	return rc == SQLITE_DONE ? 1 : db_fail(e, c->to, rc, "copy the database");
}

void db_copy_end(struct db_copy *c)
{
	if (c == NULL)
		return;
	sqlite3_backup_finish(c->backup);
	db_close(c->to);
	free(c);
}

struct db_changes {
	sqlite3_session *session;
};

int db_changes_record(struct db_changes **out, struct db *d, struct err *e)
{
	struct db_changes *c = xcalloc(1, sizeof *c);
	int rc = sqlite3session_create(d->handle, "main", &c->session);

	if (rc == SQLITE_OK)
		rc = sqlite3session_attach(c->session, NULL);
	if (rc != SQLITE_OK) {
		db_fail(e, d, rc, "record changes");
		db_changes_free(c);
		c = NULL;
	}
	*out = c;
	return rc == SQLITE_OK ? 0 : -1;
}

static int on_conflict(void *arg, int type, sqlite3_changeset_iter *row)
{
	(void)arg;
	(void)type;
	(void)row;
	return SQLITE_CHANGESET_ABORT;
}

int db_changes_apply(struct db_changes *c, struct db *copy, struct err *e)
{
	void *bytes = NULL;
	int n = 0, rc = sqlite3session_patchset(c->session, &n, &bytes);

	if (rc == SQLITE_OK)
		rc = sqlite3changeset_apply(copy->handle, n, bytes, NULL, on_conflict, NULL);
	sqlite3_free(bytes);
	if (rc == SQLITE_ABORT)
		return err_set(e, ERR_CONFLICT,
			"%s no longer matches the database that it was copied from: %s", copy->what,
			copy->path);
	return rc == SQLITE_OK ? 0 : db_fail(e, copy, rc, "update the copy");
}

void db_changes_free(struct db_changes *c)
{
	if (c == NULL)
		return;
	if (c->session != NULL)
		sqlite3session_delete(c->session);
	free(c);
}
