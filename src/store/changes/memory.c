#include "config.h"

#include "store/changes/memory.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/clock.h"
#include "store/internal.h"

int store_clear_notes(struct store *s, struct err *e)
{
	return write_run(s, "DELETE FROM note", DB_NONE, e);
}

int store_add_note(struct store *s, const struct note_row *n, struct err *e)
{
	return write_run(s,
		"INSERT OR REPLACE INTO note(name, hosts, checks, until_ms, text) "
		"VALUES(?,?,?,?,?)",
		DB_ARGS(db_text(n->name), db_text(n->hosts), db_text(n->checks),
			db_int(n->until_ms), db_text(n->text)),
		e);
}

int reader_notes(struct reader *r, const char *host, const char *check, int64_t now_ms,
	struct strs *out, struct err *e)
{
	return read_strs(out, reader_db(r, e),
		"SELECT name || ': ' || text FROM note WHERE (until_ms=0 OR until_ms>?3)"
		" AND (hosts='' AND ?2 NOTNULL OR instr(' '||hosts||' ', ' '||?1||' '))"
		" AND (checks='' OR ?2 ISNULL OR instr(' '||checks||' ', ' '||?2||' '))"
		" ORDER BY name",
		DB_ARGS(db_text(host), db_text(check), db_int(now_ms)), e);
}

void agent_answer_finish(struct agent_answer *a)
{
	free(a->host);
	free(a->check);
	free(a->who);
	free(a->question);
	free(a->text);
	free(a->problem);
	*a = (struct agent_answer){0};
}

#define ANSWER_COLS "who, question, text, problem, at_ms"

int store_put_answer(struct store *s, const struct agent_answer *a, struct err *e)
{
	return write_run(s,
		"INSERT OR REPLACE INTO answer(host, check_name, " ANSWER_COLS
		") VALUES(?,?,?,?,?,?,?)",
		DB_ARGS(db_text(a->host), db_text(a->check), db_text(a->who), db_text(a->question),
			db_text(a->text), db_text(a->problem), db_int(a->at_ms)),
		e);
}

int store_abandon_questions(struct store *s, struct err *e)
{
	return write_run(s, "UPDATE answer SET text='', problem=? WHERE text IS NULL",
		DB_ARGS(db_text("the server stopped before the agent answered: ask again")), e);
}

int reader_answer(struct reader *r, const char *host, const char *check, struct agent_answer *out,
	struct err *e)
{
	struct db_rows *q;
	bool found;

	*out = (struct agent_answer){0};
	q = db_query(reader_db(r, e),
		"SELECT " ANSWER_COLS " FROM answer WHERE host=? AND check_name=?",
		DB_ARGS(db_text(host), db_text(check)), e);
	found = db_next(q, e);
	if (found)
		*out = (struct agent_answer){.host = xstrdup(host),
			.check = xstrdup(check),
			.who = db_col_dup(q, 0),
			.question = db_col_dup(q, 1),
			.text = db_col_dup(q, 2),
			.problem = db_col_dup(q, 3),
			.at_ms = db_col_int(q, 4)};
	if (db_end(q) != 0)
		return -1;
	if (!found)
		return err_set(
			e, ERR_MISSING, "the agent was not asked about %s on %s", check, host);
	return 0;
}

#define STARTS_KEPT_MS ((int64_t)30 * 86400 * 1000)

int store_put_start(struct store *s, const struct agent_start *a, struct err *e)
{
	int64_t now = clock_wall(s->clock);

	if (write_run(s, "DELETE FROM agent_start WHERE at_ms<?",
		    DB_ARGS(db_int(now - STARTS_KEPT_MS)), e))
		return -1;
	return write_run(s, "INSERT INTO agent_start VALUES(?,?,?,?,?)",
		DB_ARGS(db_int(now), db_text(a->host), db_text(a->check), db_text(a->cause),
			db_int(a->counts)),
		e);
}

int store_count_starts(int64_t *out, struct store *s, int64_t since_ms, struct err *e)
{
	return db_one_int(out, 0, s->db,
		"SELECT count(*) FROM agent_start WHERE counts AND at_ms>?",
		DB_ARGS(db_int(since_ms)), e);
}

int store_has_start(bool *out, struct store *s, const struct agent_start *a, int64_t finding_ms,
	int64_t cause_ms, struct err *e)
{
	int64_t n;

	if (db_one_int(&n, 0, s->db,
		    "SELECT count(*) FROM agent_start"
		    " WHERE host=? AND check_name=? AND at_ms>=? OR cause=? AND at_ms>=?",
		    DB_ARGS(db_text(a->host), db_text(a->check), db_int(finding_ms),
			    db_text(a->cause), db_int(cause_ms)),
		    e))
		return -1;
	*out = n;
	return 0;
}
