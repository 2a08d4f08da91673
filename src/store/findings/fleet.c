#include "config.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "store/findings/pack.h"
#include "store/internal.h"

static int put_host(struct store *s, const struct host *h, size_t pos, int64_t now, struct err *e)
{
	CLEANUP_FREE char *tags = strs_join(&h->tags, "\n"), *groups = strs_join(&h->groups, "\n");

	return db_run(s->db,
		"INSERT INTO host(name, pos, address, transport, tags, groups, state, checked,"
		" since_ms, at_ms, behind) VALUES(?1, ?2, ?3, ?4, ?5, ?6, 'unknown', 0, ?7, 0, ?8)"
		" ON CONFLICT(name) DO UPDATE SET pos=?2, address=?3, transport=?4, tags=?5,"
		" groups=?6, behind=?8 WHERE pos<>?2 OR address IS NOT ?3 OR transport IS NOT ?4"
		" OR tags IS NOT ?5 OR groups IS NOT ?6 OR behind IS NOT ?8",
		DB_ARGS(db_text(h->name), db_int((int64_t)pos), db_text(h->address),
			db_text(transport_kind_name(h->transport)), db_text(tags), db_text(groups),
			db_int(now), db_text(h->behind)),
		e);
}

/* Add the finding "not checked yet", or update the interval of an existing one. */
static int put_placeholder(
	struct store *s, const struct host *h, const struct check *c, int64_t now, struct err *e)
{
	return db_run(s->db,
		"INSERT INTO finding(host, check_name, held, state, cond, summary, added, removed,"
		" at_ms, since_ms, valid_until_ms, every_ms)"
		" VALUES(?1, ?2, 0, 'unknown', ?3, ?4, 0, 0, 0, ?5, 0, ?6)"
		" ON CONFLICT(host, held, check_name) DO UPDATE SET every_ms=?6 WHERE every_ms<>?6",
		DB_ARGS(db_text(h->name), db_text(c->name),
			db_text(finding_condition_name(CONDITION_NOT_CHECKED)),
			db_text("not checked yet"), db_int(now), db_int(check_every_ms(c, h))),
		e);
}

static int put_hosts(struct store *s, const struct fleet *f, const struct catalogue *c, int64_t now,
	struct err *e)
{
	for (size_t i = 0; i < f->host_count; i++) {
		if (put_host(s, &f->hosts[i], i, now, e) != 0)
			return -1;
		for (size_t k = 0; k < c->check_count; k++)
			if (check_applies(&c->checks[k], &f->hosts[i]) &&
				put_placeholder(s, &f->hosts[i], &c->checks[k], now, e) != 0)
				return -1;
	}
	return 0;
}

/* Delete what the store has for a check of a host. If the state was bad, end it in the history. */
static int delete_finding(
	struct store *s, const char *host, const char *check, int64_t now, struct err *e)
{
	static const char *const sql[] = {
		"DELETE FROM finding WHERE host=? AND check_name=?",
		"DELETE FROM detail WHERE host=? AND check_name=?",
		"DELETE FROM blip WHERE host=? AND check_name=?",
		"DELETE FROM sample WHERE host=? AND check_name=?",
		"DELETE FROM series WHERE host=? AND check_name=?",
	};

	if (db_run(s->db,
		    "INSERT INTO transition(at_ms, host, check_name, was, became, summary, cause)"
		    " SELECT ?3, host, check_name, state, 'unknown', 'no longer watched',"
		    " 'fleet.yml or the checks changed' FROM finding"
		    " WHERE host=?1 AND check_name=?2 AND held=0 AND state NOT IN ('ok', "
		    "'unknown')",
		    DB_ARGS(db_text(host), db_text(check), db_int(now)), e) != 0)
		return -1;
	for (size_t i = 0; i < sizeof sql / sizeof sql[0]; i++)
		if (db_run(s->db, sql[i], DB_ARGS(db_text(host), db_text(check)), e) != 0)
			return -1;
	return write_ack_end(s, host, check, "no longer watched", e);
}

/* List the findings whose check no longer applies, as host, check, host, check, ... */
static int list_dropped(struct store *s, const struct fleet *f, const struct catalogue *c,
	struct strs *out, struct err *e)
{
	struct db_rows *q;
	const struct host *h = NULL;
	CLEANUP_FREE char *last = NULL;
	int rc;

	if (db_query(&q, s->db,
		    "SELECT host, check_name FROM finding WHERE held=0 ORDER BY host, check_name",
		    DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		const struct check *check = catalogue_check(c, db_col_text(q, 1));

		if (!str_eq(last, db_col_text(q, 0))) {
			free(last);
			last = db_col_dup(q, 0);
			h = fleet_host(f, last);
		}
		if (h == NULL || check == NULL || !check_applies(check, h)) {
			strs_add(out, last);
			strs_add(out, db_col_text(q, 1));
		}
	}
	db_end(q);
	return rc;
}

static int delete_hosts(struct store *s, const struct fleet *f, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (read_strs(&names, s->db, "SELECT name FROM host", DB_NONE, e) != 0)
		return -1;
	for (size_t i = 0; i < names.n; i++)
		if (fleet_host(f, names.v[i]) == NULL &&
			db_run(s->db, "DELETE FROM host WHERE name=?", DB_ARGS(db_text(names.v[i])),
				e) != 0)
			return -1;
	return 0;
}

static int delete_dropped(struct store *s, const struct fleet *f, const struct catalogue *c,
	int64_t now, struct err *e)
{
	CLEANUP(strs_finish) struct strs pairs = {0};

	if (list_dropped(s, f, c, &pairs, e) != 0)
		return -1;
	for (size_t i = 0; i + 1 < pairs.n; i += 2)
		if (delete_finding(s, pairs.v[i], pairs.v[i + 1], now, e) != 0)
			return -1;
	return delete_hosts(s, f, e);
}

/* Give what is stored under a former name to the host. Audit rows and plans stay as they are. */
static int rename_host(struct store *s, const char *from, const char *to, struct err *e)
{
#define RENAME(table) "UPDATE OR REPLACE " table " SET host=?2 WHERE host=?1"
#define RENAME_LINE(table)                                                                         \
	"UPDATE " table " SET hosts=trim(replace(char(10) || hosts || char(10),"                   \
	" char(10) || ?1 || char(10), char(10) || ?2 || char(10)), char(10)) WHERE instr(hosts, "  \
	"?1)"
	static const char *const sql[] = {"UPDATE host SET name=?2 WHERE name=?1",
		RENAME("finding"), RENAME("detail"), RENAME("sample"), RENAME("transition"),
		RENAME("series"), RENAME("silenced"), RENAME("alert"), RENAME("expected"),
		RENAME("blip"), RENAME("answer"), RENAME("agent_start"), RENAME("auto_case"),
		RENAME_LINE("silence"), RENAME_LINE("proposal"),
		("UPDATE OR REPLACE topic SET name=?2 || substr(name, length(?1) + 1)"
		 " WHERE kind='finding' AND substr(name, 1, length(?1) + 1)=?1 || ' '")};

	for (size_t i = 0; i < sizeof sql / sizeof *sql; i++)
		if (db_run(s->db, sql[i], DB_ARGS(db_text(from), db_text(to)), e) != 0)
			return -1;
	return 0;
}

static int rename_hosts(struct store *s, const struct fleet *f, struct err *e)
{
	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++)
		for (size_t i = h->formerly.n; i--;) {
			int64_t due;

			if (db_one_int(&due, 0, s->db,
				    "SELECT 1 FROM host WHERE name=?1"
				    " AND NOT EXISTS(SELECT 1 FROM host WHERE name=?2)",
				    DB_ARGS(db_text(h->formerly.v[i]), db_text(h->name)), e) != 0 ||
				(due && rename_host(s, h->formerly.v[i], h->name, e) != 0))
				return -1;
		}
	return 0;
}

static int put_check(struct store *s, const struct check *c, struct err *e)
{
	enum pane pane =
		c->pane == PANE_NONE && c->baseline != BASELINE_NONE ? PANE_DRIFT : c->pane;
	CLEANUP(buf_finish) struct buf columns = {0};

	pack_columns(&columns, &c->columns);
	return db_run(s->db,
		"REPLACE INTO checks SELECT ?,?,?,?,?,?,?,?,? EXCEPT"
		" SELECT * FROM checks WHERE name=?1",
		DB_ARGS(db_text(c->name), db_text(c->title), db_text(c->runbook),
			db_text(pane_name(pane)), db_int(c->logs != NULL), db_text(c->view),
			db_text(columns.data), db_text(c->steps), db_text(c->params)),
		e);
}

static int put_checks(struct store *s, const struct catalogue *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};

	for (size_t i = 0; i < c->check_count; i++)
		if (put_check(s, &c->checks[i], e) != 0)
			return -1;
	if (read_strs(&names, s->db, "SELECT name FROM checks", DB_NONE, e) != 0)
		return -1;
	for (size_t i = 0; i < names.n; i++)
		if (catalogue_check(c, names.v[i]) == NULL &&
			db_run(s->db, "DELETE FROM checks WHERE name=?",
				DB_ARGS(db_text(names.v[i])), e) != 0)
			return -1;
	return 0;
}

static int put_fleet(
	struct store *s, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	int64_t now = clock_wall(s->clock), before = db_total_changes(s->db);

	if (rename_hosts(s, f, e) != 0 || put_checks(s, c, e) != 0 ||
		delete_dropped(s, f, c, now, e) != 0 || put_hosts(s, f, c, now, e) != 0)
		return -1;
	if (f->estate != NULL && write_value(s, "estate", f->estate, e) != 0)
		return -1;
	if (db_total_changes(s->db) == before)
		return 0;
	if (write_silenced(s, e) != 0)
		return -1;
	for (size_t i = 0; i < f->host_count; i++)
		if (write_host_state(s, f->hosts[i].name, now, e) != 0)
			return -1;
	return db_run(s->db, "INSERT OR REPLACE INTO counter(name, n) VALUES('fleet', ?)",
		DB_ARGS(db_int(s->seq + 1)), e);
}

int store_put_fleet(
	struct store *s, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, put_fleet(s, f, c, e), e);
}
