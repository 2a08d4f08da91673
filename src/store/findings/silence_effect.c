/* Read silences and apply them to findings. silence_scope.c starts and ends silences. */
#include "config.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "model/finding/cause.h"
#include "store/findings/silence_scope.h"
#include "store/internal.h"

#define TERMS "id, kind, key, state, who, reason, from_ms, until_ms, items"
#define SELECT_SILENCES "SELECT " TERMS ", checks, tags, hosts, " SQL_BEGINS_LATER " FROM silence"

static void row_silence(struct db_rows *q, struct silence *out)
{
	struct strs *lists[] = {&out->items, &out->checks, &out->tags, &out->hosts};

	*out = (struct silence){.id = db_col_int(q, 0),
		.key = db_col_dup(q, 2),
		.state = row_state(q, 3),
		.who = db_col_dup(q, 4),
		.reason = db_col_dup(q, 5),
		.from_ms = db_col_int(q, 6),
		.until_ms = db_col_int(q, 7),
		.begins_later = db_col_int(q, 12)};
	for (int i = 0; i < SILENCE_TYPE_COUNT; i++)
		if (str_eq(silence_table[i].stored, db_col_text(q, 1)))
			out->type = (enum silence_type)i;
	for (int i = 0; i < 4; i++)
		if (!db_col_null(q, 8 + i))
			strs_split(lists[i], db_col_text(q, 8 + i), '\n');
}

/* Read the silences that a query selects. Fails if `d` is NULL, as after a failed reader_db. */
static int read_list(struct silence **out, size_t *n, struct db *d, const char *sql,
	const struct db_arg *args, size_t arg_count, struct err *e)
{
	struct db_rows *q = db_query(d, sql, args, arg_count, e);

	return READ_ROWS(out, n, q, row_silence, silences_free, e);
}

int read_silences(struct db *d, struct silence **out, size_t *n, struct err *e)
{
	return read_list(out, n, d, SELECT_SILENCES " WHERE ended IS NULL ORDER BY until_ms, id",
		DB_NONE, e);
}

int reader_silences(struct reader *r, const char *host, const char *check, struct silence **out,
	size_t *n, struct err *e)
{
	if (host == NULL)
		return read_silences(reader_db(r, e), out, n, e);
	return read_list(out, n, reader_db(r, e),
		SELECT_SILENCES
		" WHERE id IN (SELECT silence FROM silenced WHERE host=?1"
		" AND (?2 IS NULL OR check_name IN ('', ?2))) ORDER BY until_ms, id",
		DB_ARGS(db_text(host), db_text(check)), e);
}

int read_silence(struct db *d, int64_t id, struct silence *out, struct err *e)
{
	struct silence *list;
	size_t n;

	*out = (struct silence){0};
	if (read_list(&list, &n, d, SELECT_SILENCES " WHERE id=? AND ended IS NULL",
		    DB_ARGS(db_int(id)), e) != 0)
		return -1;
	if (n == 0)
		return err_set(e, ERR_MISSING,
			"S-%" PRId64
			" is not in force: `opsdeck silence list` shows the active silences",
			id);
	*out = *list;
	free(list);
	return 0;
}

int reader_silence(struct reader *r, int64_t id, struct silence *out, struct err *e)
{
	return read_silence(reader_db(r, e), id, out, e);
}

char *store_silence_ended(struct store *s, const char *host, const char *check)
{
	char *text;

	if (db_one_text(&text, s->db,
		    "SELECT silence_ended FROM finding JOIN detail USING(id)"
		    " WHERE host=? AND held=0 AND check_name=?",
		    DB_ARGS(db_text(host), db_text(check)), NULL) != 0)
		return NULL;
	return text;
}

int read_excepted(struct db *d, struct finding *f, char **covered, struct err *e)
{
	struct buf list = {0};
	struct silence *exceptions;
	enum finding_state left;
	CLEANUP_FREE char *causes = NULL;
	size_t n;

	*covered = NULL;
	if ((f->state == FINDING_OK && !f->item_count) || f->condition == CONDITION_NOT_CHECKED)
		return 0;
	if (read_list(&exceptions, &n, d,
		    "SELECT " TERMS ", NULL, NULL, NULL, 0 FROM silence WHERE id IN"
		    " (SELECT silence FROM silenced WHERE host=? AND kind='exception' AND "
		    "check_name=?)",
		    DB_ARGS(db_text(f->host), db_text(f->check)), e) != 0)
		return -1;
	if (n == 0)
		return 0;
	causes = causes_of(f);
	left = silence_except(&list, causes, exceptions, n);
	if (list.len > 0)
		f->state = left;
	silence_except_suggestions(&list, exceptions, n);
	if (list.len > 0)
		*covered = buf_take(&list);
	silences_free(exceptions, n);
	return 0;
}

int write_silence_stamp(struct store *s, int64_t id, struct err *e)
{
	return db_run(s->db,
		"UPDATE host SET seq=? WHERE name IN (SELECT host FROM silenced WHERE silence=?)",
		DB_ARGS(db_int(s->seq + 1), db_int(id)), e);
}

int write_silence_end(struct store *s, int64_t id, const char *why, struct err *e)
{
	if (db_run(s->db,
		    "UPDATE silence SET ended=?1, causes=iif(?1='" SILENCE_EXPIRED
		    "', causes, NULL) WHERE id=?2",
		    DB_ARGS(db_text(why), db_int(id)), e) != 0 ||
		db_run(s->db,
			"UPDATE detail SET silence_ended=(SELECT iif(kind='exception', kind, "
			"'silence')"
			" || coalesce(' by ' || who, '') || ' ended (' || ended || '): ' || reason"
			" FROM silence WHERE id=?1)"
			" WHERE id IN (SELECT id FROM silenced JOIN finding USING(host, check_name)"
			" WHERE held=0 AND silence=?1 AND kind<>'hosts')",
			DB_ARGS(db_int(id)), e) != 0 ||
		write_silence_stamp(s, id, e) != 0)
		return -1;
	return db_run(s->db, "DELETE FROM silenced WHERE silence=?", DB_ARGS(db_int(id)), e);
}

static int read_finding_silence(
	struct db *d, const char *host, const char *check, int64_t *id, struct err *e)
{
	return db_one_int(id, 0, d,
		"SELECT silence FROM silenced WHERE host=? AND kind='finding' AND "
		"check_name=?",
		DB_ARGS(db_text(host), db_text(check)), e);
}

int write_finding_silence_end(
	struct store *s, const char *host, const char *check, const char *why, struct err *e)
{
	int64_t id;

	if (read_finding_silence(s->db, host, check, &id, e) != 0)
		return -1;
	return id == 0 ? 0 : write_silence_end(s, id, why, e);
}

int update_finding_silence(struct store *s, const struct finding *f, struct err *e)
{
	char *silenced;
	CLEANUP_FREE char *causes = NULL;
	const char *outgrown;
	int64_t id;

	if (read_finding_silence(s->db, f->host, f->check, &id, e) != 0)
		return -1;
	if (id == 0)
		return 0;
	if (f->state == FINDING_OK)
		return db_run(s->db, "UPDATE silence SET due_ms=?1 WHERE id=?2 AND due_ms>?1",
			DB_ARGS(db_int(clock_wall(s->clock) + SILENCE_OK_MS), db_int(id)), e);
	if (db_one_text(&silenced, s->db, "SELECT causes FROM silence WHERE id=?",
		    DB_ARGS(db_int(id)), e) != 0)
		return -1;
	causes = causes_of(f);
	outgrown = silence_end_reason(silenced, causes);
	free(silenced);
	if (outgrown != NULL)
		return write_silence_end(s, id, outgrown, e);
	return db_run(s->db, "UPDATE silence SET due_ms=until_ms WHERE id=? AND due_ms<until_ms",
		DB_ARGS(db_int(id)), e);
}
