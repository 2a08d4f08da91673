#include "config.h"

#include "store/findings/outbox.h"

#include <stdlib.h>

#include "store/internal.h"

int store_outbox_add(struct store *s, const char *channel, const char *json, struct err *e)
{
	return write_run(s, "INSERT INTO outbox(channel, message) VALUES(?, ?)",
		DB_ARGS(db_text(channel), db_text(json)), e);
}

int store_outbox_read(
	struct store *s, const char *channel, int limit, struct strs *out, struct err *e)
{
	return read_strs(out, s->db,
		"SELECT message FROM outbox WHERE channel=? ORDER BY pos LIMIT ?",
		DB_ARGS(db_text(channel), db_int(limit)), e);
}

int store_outbox_remove(struct store *s, const char *channel, int count, struct err *e)
{
	return write_run(s,
		"DELETE FROM outbox WHERE pos IN"
		" (SELECT pos FROM outbox WHERE channel=? ORDER BY pos LIMIT ?)",
		DB_ARGS(db_text(channel), db_int(count)), e);
}

int store_outbox_channels(struct store *s, struct strs *out, struct err *e)
{
	return read_strs(out, s->db, "SELECT channel FROM outbox UNION SELECT name FROM channel",
		DB_NONE, e);
}

void channel_status_finish(struct channel_status *c)
{
	free(c->error);
	free(c->refused);
	*c = (struct channel_status){0};
}

int store_put_channel(
	struct store *s, const char *channel, const struct channel_status *c, struct err *e)
{
	if (!c->failures)
		return write_run(
			s, "DELETE FROM channel WHERE name=?", DB_ARGS(db_text(channel)), e);
	return write_run(s,
		"REPLACE INTO channel(name, failures, error, refused, until_ms)"
		" VALUES(?, ?, ?, ?, ?)",
		DB_ARGS(db_text(channel), db_int(c->failures), db_text(c->error),
			db_text(c->refused), db_int(c->until_ms)),
		e);
}

int store_get_channel(
	struct store *s, const char *channel, struct channel_status *out, struct err *e)
{
	struct db_rows *q;

	*out = (struct channel_status){0};
	q = db_query(s->db, "SELECT failures, error, refused, until_ms FROM channel WHERE name=?",
		DB_ARGS(db_text(channel)), e);
	if (db_next(q, e))
		*out = (struct channel_status){.failures = (int)db_col_int(q, 0),
			.error = db_col_dup(q, 1),
			.refused = db_col_dup(q, 2),
			.until_ms = db_col_int(q, 3)};
	return db_end(q);
}
