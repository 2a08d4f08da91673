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
