#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "store/internal.h"

static int delete_doc(struct store *s, const char *type, const char *name, struct err *e)
{
	return db_run(s->db, "DELETE FROM doc WHERE kind=? AND name=?",
		DB_ARGS(db_text(type), db_text(name)), e);
}

int store_put_doc(struct store *s, const char *type, const char *name, const char *text, size_t n,
	struct err *e)
{
	CLEANUP_FREE char *copy = NULL;
	int rc;

	if (write_begin(s, e) != 0)
		return -1;
	if (text == NULL)
		return write_end(s, delete_doc(s, type, name, e), e);
	copy = xstrndup(text, n);
	rc = db_run(s->db,
		"INSERT INTO doc(kind, name, text) VALUES(?1, ?2, ?3)"
		" ON CONFLICT(kind, name) DO UPDATE SET text=?3 WHERE text<>?3",
		DB_ARGS(db_text(type), db_text(name), db_text(copy)), e);
	return write_end(s, rc, e);
}

static int list_docs(struct db *d, const char *type, struct strs *out, struct err *e)
{
	return read_strs(out, d, "SELECT name FROM doc WHERE kind=? ORDER BY name",
		DB_ARGS(db_text(type)), e);
}

int store_keep_docs(struct store *s, const char *type, const struct strs *names, struct err *e)
{
	CLEANUP(strs_finish) struct strs stored = {0}, kept = {0};
	size_t k = 0;
	int rc;

	strs_copy(&kept, names);
	strs_sort(&kept);
	if (write_begin(s, e) != 0)
		return -1;
	rc = list_docs(s->db, type, &stored, e);
	for (size_t i = 0; rc == 0 && i < stored.n; i++) {
		while (k < kept.n && strcmp(kept.v[k], stored.v[i]) < 0)
			k++;
		if (k == kept.n || !str_eq(kept.v[k], stored.v[i]))
			rc = delete_doc(s, type, stored.v[i], e);
	}
	return write_end(s, rc, e);
}

int reader_docs(struct reader *r, const char *type, struct strs *out, struct err *e)
{
	return list_docs(reader_db(r, e), type, out, e);
}

int reader_doc(struct reader *r, const char *type, const char *name, char **out, struct err *e)
{
	*out = NULL;
	if (db_one_text(out, reader_db(r, e), "SELECT text FROM doc WHERE kind=? AND name=?",
		    DB_ARGS(db_text(type), db_text(name)), e) != 0)
		return -1;
	if (*out == NULL)
		return err_set(e, ERR_MISSING, "the accepted commit has no %s %s", type, name);
	return 0;
}

/* Set *same if the stored git log equals `rows`. Comparing the commit ids is enough. */
static int log_is_same(
	struct store *s, const struct commit_row *rows, size_t n, bool *same, struct err *e)
{
	struct db_rows *q;
	size_t i = 0;

	*same = true;
	q = db_query(s->db, "SELECT id FROM log ORDER BY pos", DB_NONE, e);
	while (db_next(q, e)) {
		*same = *same && i < n && str_eq(rows[i].id, db_col_text(q, 0));
		i++;
	}
	*same = *same && i == n;
	return db_end(q);
}

static int put_log(struct store *s, const struct commit_row *rows, size_t n, struct err *e)
{
	bool same;

	if (log_is_same(s, rows, n, &same, e) != 0)
		return -1;
	if (same)
		return 0;
	if (db_run(s->db, "DELETE FROM log", DB_NONE, e) != 0)
		return -1;
	for (size_t i = 0; i < n; i++)
		if (db_run(s->db,
			    "INSERT INTO log(pos, id, author, subject, body, at_ms, paths)"
			    " VALUES(?,?,?,?,?,?,?)",
			    DB_ARGS(db_int((int64_t)i), db_text(rows[i].id),
				    db_text(rows[i].author), db_text(rows[i].subject),
				    db_text(rows[i].body), db_int(rows[i].at_ms),
				    db_text(rows[i].paths)),
			    e) != 0)
			return -1;
	return 0;
}

int store_put_log(struct store *s, const struct commit_row *rows, size_t n, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, put_log(s, rows, n, e), e);
}

static void row_commit(struct db_rows *q, struct commit_row *out)
{
	*out = (struct commit_row){
		.id = db_col_dup(q, 0),
		.author = db_col_dup(q, 1),
		.subject = db_col_dup(q, 2),
		.body = db_col_dup(q, 3),
		.at_ms = db_col_int(q, 4),
		.paths = db_col_dup(q, 5),
	};
}

int reader_log(struct reader *r, size_t limit, struct commit_row **out, size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT id, author, subject, body, at_ms, paths FROM log ORDER BY "
		"pos LIMIT ?",
		DB_ARGS(db_int((int64_t)limit)), e);

	return READ_ROWS(out, n, q, row_commit, commit_rows_free, e);
}

void commit_rows_free(struct commit_row *rows, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(rows[i].id);
		free(rows[i].author);
		free(rows[i].subject);
		free(rows[i].body);
		free(rows[i].paths);
	}
	free(rows);
}
