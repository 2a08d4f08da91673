#include "config.h"

#include "io/db/db.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sqlite3.h>

#include "base/cleanup.h"
#include "base/file.h"
#include "base/mem.h"
#include "io/db/busy.h"
#include "io/db/handle.h"

#define BUSY_WAIT_MS 1500 /* how long a statement waits for a lock; blocks the event loop */
/*
 * A checkpoint is due when the WAL has a quarter of the database's size, within these limits. Each
 * sweep changes the same pages, and a checkpoint writes them once, so it should cover many sweeps.
 */
#define WAL_MIN_PAGES 6000
#define WAL_MAX_PAGES 80000
#define WAL_LATE_PAGES 3000 /* further pages that force a checkpoint even when busy */
/* The -wal file is truncated to this size after a checkpoint. */
#define WAL_PRAGMA "PRAGMA journal_size_limit=8388608;"
/* Use small pages, since most commits change only a few bytes of each page. */
#define PAGE_PRAGMA "PRAGMA page_size=1024;"
/* Let SQLite cache 16 MiB, which is enough for the findings of a thousand hosts. */
#define CACHE_PRAGMA "PRAGMA cache_size=-16384;"
#define MAP_PRAGMA "PRAGMA mmap_size=1073741824"

/* A prepared SQL statement, which also serves as the cursor over the result rows. */
struct db_rows {
	struct db *d;
	sqlite3_stmt *stmt;
	char *sql;
	bool in_use;
	bool failed; /* true if a result row could not be read */
	bool cached; /* true if the statement is kept for reuse until the database is closed */
};

int db_fail(struct err *e, const struct db *d, int rc, const char *doing)
{
	char holder[96];
	int type = rc & 0xff, errnum = d->handle == NULL ? 0 : sqlite3_system_errno(d->handle);

	/* If the database file was replaced during a read, report that as the likely cause. */
	if (d->mode == DB_READ && d->ino != 0 && !db_is_current(d))
		return err_set(e, ERR_BUSY,
			"%s was replaced while it was being read; try again: %s", d->what, d->path);
	if (type == SQLITE_FULL || (type == SQLITE_IOERR && (errnum == ENOSPC || errnum == EDQUOT)))
		return err_set(e, ERR_LIMIT, "no space left for %s, nothing was written: %s",
			d->what, d->path);
	switch (type) {
	case SQLITE_BUSY:
	case SQLITE_LOCKED:
		db_busy_holder(holder, sizeof holder, d->path);
		return err_set(e, ERR_BUSY, "cannot %s: %s is locked by %s: %s", doing, d->what,
			holder, d->path);
	case SQLITE_CORRUPT:
	case SQLITE_NOTADB:
		return err_set(e, ERR_INPUT,
			"%s is damaged (%s): %s. Move it away together with its -wal and -shm "
			"files and start again: the history is lost, but nothing that is in git",
			d->what, sqlite3_errmsg(d->handle), d->path);
	case SQLITE_READONLY:
		return err_set(e, ERR_FAIL, "cannot write %s (read-only file or disk): %s", d->what,
			d->path);
	case SQLITE_CANTOPEN:
		return err_sys(
			e, errnum != 0 ? errnum : EACCES, "cannot open %s at %s", d->what, d->path);
	case SQLITE_IOERR:
		return err_set(e, ERR_FAIL, "cannot %s: disk error (%s%s%s): %s", doing,
			sqlite3_errstr(rc), errnum != 0 ? ", " : "",
			errnum != 0 ? strerror(errnum) : "", d->path);
	default:
		return err_set(e, ERR_FAIL, "cannot %s: %s: %s", doing,
			d->handle != NULL ? sqlite3_errmsg(d->handle) : sqlite3_errstr(rc),
			d->path);
	}
}

/* ---- opening ---- */

int db_set_mode(const char *path, mode_t mode, struct err *e)
{
	static const char *const parts[] = {"-shm", "-wal", ""};

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		CLEANUP_FREE char *part = xasprintf("%s%s", path, parts[i]);
		int errnum = chmod(part, mode) == 0 ? 0 : errno;

		if (errnum != 0 && errnum != ENOENT)
			return err_sys(e, errnum, "cannot set the mode of %s", path);
	}
	return 0;
}

/*
 * Create the file for its owner alone, because anybody who can open a database can lock it; SQLite
 * gives -wal and -shm the same mode. Do not open an existing file: closing it would drop this
 * process's locks on it (fcntl(2)).
 */
static int create_file(const struct db *d, struct err *e)
{
	int fd = open(d->path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0 && errno != EEXIST)
		return err_sys(e, errno, "cannot create %s at %s", d->what, d->path);
	if (fd >= 0)
		close(fd);
	return db_set_mode(d->path, 0600, e);
}

static int remember_file(struct db *d, struct err *e)
{
	struct stat st;

	if (stat(d->path, &st) != 0)
		return err_sys(e, errno, "cannot open %s at %s", d->what, d->path);
	d->dev = st.st_dev;
	d->ino = st.st_ino;
	return 0;
}

int db_script(struct db *d, const char *sql, struct err *e)
{
	int rc = sqlite3_exec(d->handle, sql, NULL, NULL, NULL);

	return rc == SQLITE_OK ? 0 : db_fail(e, d, rc, "set up the database");
}

/* Checkpoint the WAL. If that fails or a reader blocks it, the next commit makes it due again. */
static void checkpoint(struct db *d)
{
	d->wal_excess = 0;
	sqlite3_wal_checkpoint(d->handle, NULL);
}

static int wal_due_pages(const struct db *d)
{
	struct stat st;
	off_t pages = stat(d->path, &st) == 0 ? st.st_size / 1024 / 4 : 0;

	return pages < WAL_MIN_PAGES   ? WAL_MIN_PAGES
	       : pages > WAL_MAX_PAGES ? WAL_MAX_PAGES
				       : (int)pages;
}

static int on_wal(void *arg, sqlite3 *handle, const char *name, int pages)
{
	struct db *d = arg;

	(void)handle;
	(void)name;
	d->wal_excess = pages - wal_due_pages(d);
	if (d->wal_excess >= WAL_LATE_PAGES)
		checkpoint(d);
	return SQLITE_OK;
}

bool db_checkpoint_if_due(struct db *d, bool idle)
{
	if (d->wal_excess <= 0)
		return false;
	if (idle)
		checkpoint(d);
	return true;
}

static void run_test(sqlite3_context *call, int n, sqlite3_value **values)
{
	const struct db *d = sqlite3_user_data(call);
	const char *texts[DB_TEST_TEXTS] = {};

	for (int i = 1; i < n && i <= DB_TEST_TEXTS; i++)
		texts[i - 1] = (const char *)sqlite3_value_text(values[i]);
	sqlite3_result_int(call,
		!d->test || !n || d->test(d->test_arg, sqlite3_value_int64(values[0]), texts));
}

void db_set_test(struct db *d, db_test_fn *test, void *arg)
{
	d->test = test;
	d->test_arg = arg;
}

void db_map(struct db *d)
{
	sqlite3_exec(d->handle, MAP_PRAGMA, NULL, NULL, NULL); /* without it, reading still works */
}

static int configure_connection(struct db *d, struct err *e)
{
	int persist = 1, rc;

	sqlite3_extended_result_codes(d->handle, 1);
	sqlite3_busy_timeout(d->handle, BUSY_WAIT_MS);
	/* The schema in the file may not call functions (sqlite.org/security.html). */
	sqlite3_db_config(d->handle, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
	sqlite3_db_config(d->handle, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, NULL);
	/* Keep query plans stable, or SQLite recompiles queries on partial indexes for each
	 * value. */
	sqlite3_db_config(d->handle, SQLITE_DBCONFIG_ENABLE_QPSG, 1, NULL);
	rc = sqlite3_file_control(d->handle, NULL, SQLITE_FCNTL_PERSIST_WAL, &persist);
	if (rc != SQLITE_OK)
		return db_fail(e, d, rc, "keep the -wal file");
	rc = sqlite3_create_function(
		d->handle, "passes", -1, SQLITE_UTF8 | SQLITE_DIRECTONLY, d, run_test, NULL, NULL);
	if (rc != SQLITE_OK)
		return db_fail(e, d, rc, "set up the database");
	if (d->mode == DB_READ)
		return db_script(d, CACHE_PRAGMA "PRAGMA query_only=1", e);
	sqlite3_wal_hook(d->handle, on_wal, d);
	return db_script(d,
		PAGE_PRAGMA CACHE_PRAGMA
		"PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA foreign_keys=1;"
		"PRAGMA secure_delete=ON; PRAGMA temp_store=MEMORY;" WAL_PRAGMA,
		e);
}

DEFINE_CLEANUP(struct db, db_close)

int db_open(struct db **out, const char *path, enum db_mode mode, const char *what, struct err *e)
{
	CLEANUP(db_closep) struct db *d = xcalloc(1, sizeof *d);
	int flags = mode == DB_READ ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE;
	int rc;

	*out = NULL;
	d->path = xstrdup(path);
	d->what = xstrdup(what);
	d->mode = mode;
	if ((mode == DB_WRITE && create_file(d, e) != 0) || remember_file(d, e) != 0)
		return -1;
	rc = sqlite3_open_v2(path, &d->handle, flags | SQLITE_OPEN_NOMUTEX, NULL);
	if (rc != SQLITE_OK)
		return db_fail(e, d, rc, "open the database");
	if (configure_connection(d, e) != 0)
		return -1;
	*out = TAKE(d);
	return 0;
}

static void db_rows_free(struct db_rows *q)
{
	sqlite3_finalize(q->stmt);
	free(q->sql);
	free(q);
}

void db_close(struct db *d)
{
	size_t i;

	if (d == NULL)
		return;
	for (i = 0; i < d->cache_count; i++)
		db_rows_free(d->cache[i]);
	free(d->cache);
	/* Empty the -wal file, which outlives the connection. Otherwise SQLite would replay the WAL
	 * into an older database restored from a backup. */
	if (d->handle != NULL && d->mode == DB_WRITE)
		sqlite3_wal_checkpoint_v2(d->handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
	sqlite3_close_v2(d->handle);
	free(d->path);
	free(d->what);
	free(d);
}

bool db_is_current(const struct db *d)
{
	struct stat st;

	return stat(d->path, &st) == 0 && st.st_ino == d->ino && st.st_dev == d->dev;
}

int db_save(struct db *d, const char *path, struct err *e)
{
	CLEANUP_FREE char *partial = xasprintf("%s.new", path), *dir = path_dir(path);
	int fd, rc;

	/* Create the backup file first with mode 0600, since SQLite would make it 0644. */
	unlink(partial);
	fd = open(partial, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return err_sys(e, errno, "cannot create %s", partial);
	rc = db_run(d, "VACUUM INTO ?", DB_ARGS(db_text(partial)), e);
	if (rc == 0 && (fsync(fd) != 0 || rename(partial, path) != 0))
		rc = err_sys(e, errno, "cannot write %s", path);
	close(fd);
	if (rc != 0) {
		unlink(partial);
		return -1;
	}
	return dir_sync(dir, e);
}

/* ---- statements ---- */

struct db_arg db_text(const char *s)
{
	return (struct db_arg){
		.type = s == NULL ? DB_NULL : DB_TEXT, .p = s, .n = s == NULL ? 0 : strlen(s)};
}

struct db_arg db_int(int64_t i)
{
	return (struct db_arg){.type = DB_INT, .i = i};
}

struct db_arg db_real(double r)
{
	return (struct db_arg){.type = DB_REAL, .r = r};
}

struct db_arg db_blob(const void *p, size_t n)
{
	return (struct db_arg){.type = p == NULL ? DB_NULL : DB_BLOB, .p = p, .n = n};
}

static struct db_rows *find_cached(const struct db *d, const char *sql)
{
	size_t i;

	for (i = 0; i < d->cache_count; i++) {
		if (strcmp(d->cache[i]->sql, sql) == 0)
			return d->cache[i];
	}
	return NULL;
}

static struct db_rows *prepare_statement(struct db *d, const char *sql, struct err *e)
{
	struct db_rows *q = find_cached(d, sql);
	bool cache = q == NULL; /* if the cached statement is in use, prepare a temporary one */
	int rc;

	if (q != NULL && !q->in_use) {
		q->in_use = true;
		return q;
	}
	q = xcalloc(1, sizeof *q);
	q->d = d;
	q->sql = xstrdup(sql);
	q->cached = cache;
	q->in_use = true;
	rc = sqlite3_prepare_v3(
		d->handle, sql, -1, cache ? SQLITE_PREPARE_PERSISTENT : 0, &q->stmt, NULL);
	if (rc != SQLITE_OK) {
		db_fail(e, d, rc, "prepare a statement");
		db_rows_free(q);
		return NULL;
	}
	if (cache)
		*(struct db_rows **)ARR_ADD(d->cache, d->cache_count, d->cache_cap) = q;
	return q;
}

static int bind_one(sqlite3_stmt *s, int at, const struct db_arg *a)
{
	switch (a->type) {
	case DB_NULL:
		return sqlite3_bind_null(s, at);
	case DB_INT:
		return sqlite3_bind_int64(s, at, a->i);
	case DB_REAL:
		return sqlite3_bind_double(s, at, a->r);
	case DB_TEXT:
		return sqlite3_bind_text64(s, at, a->p, a->n, SQLITE_STATIC, SQLITE_UTF8);
	case DB_BLOB:
		return sqlite3_bind_blob64(s, at, a->n == 0 ? "" : a->p, a->n, SQLITE_STATIC);
	}
	return SQLITE_MISUSE;
}

static void release_rows(struct db_rows *q)
{
	if (!q->cached) {
		db_rows_free(q);
		return;
	}
	sqlite3_reset(q->stmt);
	sqlite3_clear_bindings(q->stmt);
	q->in_use = false;
}

struct db_rows *db_query(
	struct db *d, const char *sql, const struct db_arg *args, size_t n, struct err *e)
{
	struct db_rows *q = d ? prepare_statement(d, sql, e) : NULL;
	size_t i;
	int rc;

	if (q == NULL)
		return NULL;
	for (i = 0; i < n; i++) {
		rc = bind_one(q->stmt, (int)i + 1, &args[i]);
		if (rc != SQLITE_OK) {
			db_fail(e, d, rc, "bind a value");
			release_rows(q);
			return NULL;
		}
	}
	q->failed = false;
	return q;
}

bool db_next(struct db_rows *q, struct err *e)
{
	int rc;

	if (q == NULL || q->failed)
		return false;
	rc = sqlite3_step(q->stmt);
	if (rc != SQLITE_ROW && rc != SQLITE_DONE) {
		q->failed = true;
		db_fail(e, q->d, rc,
			q->d->mode == DB_READ ? "read the database" : "write the database");
	}
	return rc == SQLITE_ROW;
}

int db_end(struct db_rows *q)
{
	bool failed = q == NULL || q->failed;

	if (q != NULL)
		release_rows(q);
	return failed ? -1 : 0;
}

int db_run(struct db *d, const char *sql, const struct db_arg *args, size_t n, struct err *e)
{
	struct db_rows *q = db_query(d, sql, args, n, e);

	db_next(q, e);
	return db_end(q);
}

int64_t db_changes(const struct db *d)
{
	return sqlite3_changes(d->handle);
}

int64_t db_total_changes(const struct db *d)
{
	return sqlite3_total_changes(d->handle);
}

int64_t db_col_int(struct db_rows *q, int col)
{
	return sqlite3_column_int64(q->stmt, col);
}

double db_col_real(struct db_rows *q, int col)
{
	return sqlite3_column_double(q->stmt, col);
}

const char *db_col_text(struct db_rows *q, int col)
{
	return (const char *)sqlite3_column_text(q->stmt, col);
}

const void *db_col_blob(struct db_rows *q, int col)
{
	return sqlite3_column_blob(q->stmt, col);
}

size_t db_col_len(struct db_rows *q, int col)
{
	return (size_t)sqlite3_column_bytes(q->stmt, col);
}

char *db_col_dup(struct db_rows *q, int col)
{
	const char *s = db_col_text(q, col);

	return s == NULL ? NULL : xmemdup(s, db_col_len(q, col));
}

bool db_col_null(struct db_rows *q, int col)
{
	return sqlite3_column_type(q->stmt, col) == SQLITE_NULL;
}

int db_one_int(int64_t *out, int64_t otherwise, struct db *d, const char *sql,
	const struct db_arg *args, size_t n, struct err *e)
{
	struct db_rows *q;

	*out = otherwise;
	q = db_query(d, sql, args, n, e);
	if (db_next(q, e) && !db_col_null(q, 0))
		*out = db_col_int(q, 0);
	return db_end(q);
}

int db_one_text(char **out, struct db *d, const char *sql, const struct db_arg *args, size_t n,
	struct err *e)
{
	struct db_rows *q;

	*out = NULL;
	q = db_query(d, sql, args, n, e);
	if (db_next(q, e))
		*out = db_col_dup(q, 0);
	return db_end(q);
}

int db_begin(struct db *d, struct err *e)
{
	return db_run(d, d->mode == DB_READ ? "BEGIN" : "BEGIN IMMEDIATE", DB_NONE, e);
}

int db_commit(struct db *d, struct err *e)
{
	if (db_run(d, "COMMIT", DB_NONE, e) == 0)
		return 0;
	db_rollback(d);
	return -1;
}

void db_rollback(struct db *d)
{
	if (db_in_transaction(d))
		sqlite3_exec(d->handle, "ROLLBACK", NULL, NULL, NULL);
}

bool db_in_transaction(const struct db *d)
{
	return sqlite3_get_autocommit(d->handle) == 0;
}
