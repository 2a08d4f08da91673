/* The copy of git's log. The newest commit has the lowest `pos`. */
#include "config.h"

#include <stdlib.h>

#include "store/internal.h"

static int add_log(
	struct store *s, const struct commit_row *rows, size_t n, bool replaces, struct err *e)
{
	int64_t first;

	if ((replaces && db_run(s->db, "DELETE FROM log", DB_NONE, e)) ||
		db_one_int(&first, (int64_t)n, s->db, "SELECT min(pos) FROM log", DB_NONE, e))
		return -1;
	for (size_t i = 0; i < n; i++)
		if (db_run(s->db,
			    "INSERT INTO log(pos, id, author, subject, body, at_ms, paths)"
			    " VALUES(?,?,?,?,?,?,?)",
			    DB_ARGS(db_int(first - (int64_t)(n - i)), db_text(rows[i].id),
				    db_text(rows[i].author), db_text(rows[i].subject),
				    db_text(rows[i].body), db_int(rows[i].at_ms),
				    db_text(rows[i].paths)),
			    e))
			return -1;
	return 0;
}

int store_add_log(
	struct store *s, const struct commit_row *rows, size_t n, bool replaces, struct err *e)
{
	return write_begin(s, e) ? -1 : write_end(s, add_log(s, rows, n, replaces, e), e);
}

int store_log_head(struct store *s, char **id, struct err *e)
{
	return db_one_text(id, s->db, "SELECT id FROM log ORDER BY pos LIMIT 1", DB_NONE, e);
}

int store_log_unlisted(struct store *s, size_t limit, struct strs *ids, struct err *e)
{
	return read_strs(ids, s->db, "SELECT id FROM log WHERE paths IS NULL ORDER BY pos LIMIT ?",
		DB_ARGS(db_int((int64_t)limit)), e);
}

int store_log_paths(struct store *s, const char *id, const char *paths, struct err *e)
{
	return write_run(
		s, "UPDATE log SET paths=? WHERE id=?", DB_ARGS(db_text(paths), db_text(id)), e);
}

void row_commit(struct db_rows *q, struct commit_row *out)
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

int reader_log(struct reader *r, const char *id, struct commit_row **out, size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT " COMMIT_COLS " FROM log WHERE id>=?1 AND id<?1 || 'g' ORDER BY pos",
		DB_ARGS(db_text(id)), e);

	return READ_ROWS(out, n, q, row_commit, commit_rows_free, e);
}

void commit_row_finish(struct commit_row *c)
{
	free(c->id);
	free(c->author);
	free(c->subject);
	free(c->body);
	free(c->paths);
}

void commit_rows_free(struct commit_row *rows, size_t n)
{
	for (size_t i = 0; i < n; i++)
		commit_row_finish(&rows[i]);
	free(rows);
}
