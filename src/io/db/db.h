/*
 * SQLite: run statements with typed arguments and read rows. This directory is the only user of
 * sqlite3. The tables are defined in src/store. copy.h keeps a second file equal to a database.
 *
 * The functions fail with ERR_BUSY if another process (named in the message) holds a lock,
 * ERR_INPUT if the file is damaged or not a database, ERR_LIMIT if the disk is full, else ERR_FAIL.
 */
#ifndef OPSDECK_IO_DB_DB_H
#define OPSDECK_IO_DB_DB_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/err.h"

struct db;
struct db_rows;

enum db_mode {
	DB_READ,  /* read-only; never blocks the writer */
	DB_WRITE, /* create the file with mode 0600 if missing; commits are synced to disk */
};

enum db_type { DB_NULL, DB_INT, DB_REAL, DB_TEXT, DB_BLOB };

/* One argument of a statement. Text and bytes are borrowed until the statement ends. */
struct db_arg {
	enum db_type type;
	int64_t i;
	double r;
	const void *p;
	size_t n;
};

struct db_arg db_text(const char *s); /* a NULL string is bound as SQL NULL */
struct db_arg db_int(int64_t i);
struct db_arg db_real(double r);
struct db_arg db_blob(const void *p, size_t n);

/* The argument list of db_run and db_query: DB_ARGS(db_text(host), db_int(now)) or DB_NONE. */
#define DB_ARGS(...)                                                                               \
	(const struct db_arg[]){__VA_ARGS__},                                                      \
		sizeof((const struct db_arg[]){__VA_ARGS__}) / sizeof(struct db_arg)
#define DB_NONE NULL, 0

/* Open a database file; close it with db_close. `what` names the database in error messages ("the
 * store"). ERR_MISSING if DB_READ finds no file. On failure *out is NULL. */
int db_open(struct db **out, const char *path, enum db_mode mode, const char *what,
	struct err *e) WARN_UNUSED;
void db_close(struct db *d);

/* Return false if the database file was deleted or replaced after it was opened. */
bool db_is_current(const struct db *d);
/* Set the mode of a database file and of the -wal and -shm files that belong to it. */
int db_set_mode(const char *path, mode_t mode, struct err *e) WARN_UNUSED;

/* Write a copy of the database that only this user can read. `path` is replaced only when the copy
 * is complete and on disk. Call this outside a transaction. */
int db_save(struct db *d, const char *path, struct err *e) WARN_UNUSED;

/* Run a statement that returns no rows. Pass constant SQL: statements are cached by text. */
int db_run(struct db *d, const char *sql, const struct db_arg *args, size_t n,
	struct err *e) WARN_UNUSED;
/* Run several statements without arguments. */
int db_script(struct db *d, const char *sql, struct err *e) WARN_UNUSED;
/* Return the number of rows changed by the last statement, or by all statements since db_open. */
int64_t db_changes(const struct db *d);
int64_t db_total_changes(const struct db *d);

/* Run a query: call db_next while it finds a row, then db_end, which frees the query. Check only
 * db_end: it returns -1 if db_query or db_next has failed and set `e`. If `d` is NULL (the database
 * could not be opened), db_end, db_one_int and db_one_text return -1 without changing `e`. */
struct db_rows *db_query(struct db *d, const char *sql, const struct db_arg *args, size_t n,
	struct err *e) WARN_UNUSED;
bool db_next(struct db_rows *q, struct err *e);
int db_end(struct db_rows *q) WARN_UNUSED;

/*
 * Set what the SQL function passes(NUMBER, TEXT...) calls, or with NULL let everything pass. That
 * is much faster than reading a row only to drop it. The texts are borrowed, and may be NULL.
 */
#define DB_TEST_TEXTS 5
typedef bool db_test_fn(void *arg, int64_t number, const char *const *texts);
void db_set_test(struct db *d, db_test_fn *test, void *arg);
/* Read the file through a memory map, which saves a system call for each page. This is only for a
 * process that ends soon, since it dies of SIGBUS if somebody truncates the file. */
void db_map(struct db *d);

/* Columns of the current row, from 0. Text is borrowed until the next db_next or db_end. */
int64_t db_col_int(struct db_rows *q, int col);
double db_col_real(struct db_rows *q, int col);
const char *db_col_text(struct db_rows *q, int col); /* returns NULL if the column is SQL NULL */
const void *db_col_blob(struct db_rows *q, int col); /* the same, without a final NUL */
size_t db_col_len(struct db_rows *q, int col);
char *db_col_dup(struct db_rows *q, int col); /* caller frees; NULL if the column is SQL NULL */
bool db_col_null(struct db_rows *q, int col);

/* Get the first column of the first row. No row or SQL NULL gives `otherwise` (text: NULL). */
int db_one_int(int64_t *out, int64_t otherwise, struct db *d, const char *sql,
	const struct db_arg *args, size_t n, struct err *e) WARN_UNUSED;
int db_one_text(char **out, struct db *d, const char *sql, const struct db_arg *args, size_t n,
	struct err *e) WARN_UNUSED; /* caller frees *out */

/* Begin a transaction. DB_WRITE takes the write lock immediately; DB_READ reads a snapshot. */
int db_begin(struct db *d, struct err *e) WARN_UNUSED;
int db_commit(struct db *d, struct err *e) WARN_UNUSED; /* a failed commit is rolled back */
void db_rollback(struct db *d);				/* safe to call outside a transaction */
bool db_in_transaction(const struct db *d);
/* True if a WAL checkpoint is due. If the caller is `idle`, also run the checkpoint. */
bool db_checkpoint_if_due(struct db *d, bool idle);

#endif
