#include "config.h"

#include "store/findings/silence_scope.h"

#include "base/clock.h"
#include "base/mem.h"
#include "store/internal.h"

#define COVER "INSERT OR IGNORE INTO silenced(host, kind, check_name, silence) "

static const char cover_host[] = COVER "SELECT name, ?2, ?3, ?4 FROM host WHERE name=?1";
static const char cover_tag[] =
	COVER "SELECT name, ?2, ?3, ?4 FROM host"
	      " WHERE instr(char(10) || tags || char(10), char(10) || ?1 || char(10))";
static const char cover_behind[] =
	"WITH RECURSIVE b(name) AS (SELECT name FROM host WHERE behind=?1"
	" UNION SELECT h.name FROM host h JOIN b ON h.behind=b.name) " COVER
	"SELECT name, ?2, ?3, ?4 FROM b";

static int cover_each(struct store *s, const struct silence *what, const char *sql,
	const struct strs *names, const char *check, struct err *e)
{
	for (size_t i = 0; i < names->n; i++)
		if (db_run(s->db, sql,
			    DB_ARGS(db_text(names->v[i]), db_text(silence_table[what->type].stored),
				    db_text(check), db_int(what->id)),
			    e) != 0)
			return -1;
	return 0;
}

static int insert_coverage(struct store *s, const struct silence *what, struct err *e)
{
	if (what->begins_later)
		return 0;
	for (size_t i = 0; i == 0 || i < what->checks.n; i++) {
		const char *check = what->checks.n ? what->checks.v[i] : "";

		if (cover_each(s, what, cover_host, &what->hosts, check, e) != 0 ||
			cover_each(s, what, cover_tag, &what->tags, check, e) != 0)
			return -1;
	}
	if (!what->checks.n && cover_each(s, what, cover_behind, &what->hosts, "reachable", e) != 0)
		return -1;
	return write_silence_stamp(s, what->id, e);
}

/* Add the hosts whose finding an exception may change. */
static int list_excepted(
	struct store *s, const struct silence *what, struct strs *hosts, struct err *e)
{
	return read_strs(hosts, s->db,
		"SELECT host FROM silenced JOIN finding USING(host, check_name)"
		" WHERE silence=? AND kind='exception' AND held=0",
		DB_ARGS(db_int(what->id)), e);
}

static int apply_exception(struct store *s, const struct silence *what, const struct strs *hosts,
	const char *event, struct err *e)
{
	CLEANUP_FREE char *cause = xasprintf("%s: %s", event, what->reason);

	for (size_t i = 0; i < hosts->n; i++)
		for (size_t k = 0; k < what->checks.n; k++)
			if (write_excepted(s, hosts->v[i], what->checks.v[k], cause, e) != 0)
				return -1;
	return 0;
}

/* Replace what a silence covers, and update the findings that were or now are covered. */
static int apply_silence(struct store *s, const struct silence *what, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	int rc = -1;

	if (list_excepted(s, what, &hosts, e) == 0 &&
		db_run(s->db, "DELETE FROM silenced WHERE silence=?", DB_ARGS(db_int(what->id)),
			e) == 0 &&
		insert_coverage(s, what, e) == 0 && list_excepted(s, what, &hosts, e) == 0)
		rc = apply_exception(s, what, &hosts, "exception", e);
	return rc;
}

int write_silenced(struct store *s, struct err *e)
{
	struct silence *list;
	size_t n;
	int rc = read_silences(s->db, &list, &n, e);

	for (size_t i = 0; rc == 0 && i < n; i++)
		if (list[i].type != SILENCE_FINDING)
			rc = apply_silence(s, &list[i], e);
	silences_free(list, n);
	return rc;
}

static int insert_silence(struct store *s, const struct silence *what, struct err *e)
{
	CLEANUP_FREE char *items = strs_join(&what->items, "\n"),
			  *checks = strs_join(&what->checks, "\n");
	CLEANUP_FREE char *tags = strs_join(&what->tags, "\n"),
			  *hosts = strs_join(&what->hosts, "\n");

	return db_run(s->db,
		"INSERT INTO silence(id, kind, key, state, who, reason, from_ms, until_ms, due_ms,"
		" items, checks, tags, hosts, causes)"
		" VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?13, ?9, ?10, ?11, ?12,"
		" (SELECT causes FROM finding JOIN detail USING(id)"
		" WHERE host=?12 AND held=0 AND check_name=?10))",
		DB_ARGS(db_int(what->id), db_text(silence_table[what->type].stored),
			db_text(what->key), db_text(finding_state_name(what->state)),
			db_text(what->who), db_text(what->reason), db_int(what->from_ms),
			db_int(what->until_ms), db_text(items), db_text(checks), db_text(tags),
			db_text(hosts),
			db_int(what->begins_later ? what->from_ms : what->until_ms)),
		e);
}

static int start_silence(struct store *s, struct silence *what, struct err *e)
{
	if (what->type == SILENCE_FINDING && write_finding_silence_end(s, what->hosts.v[0],
						     what->checks.v[0], "replaced", e) != 0)
		return -1;
	if (write_count(s, "silence", &what->id, e) != 0 || insert_silence(s, what, e) != 0)
		return -1;
	return apply_silence(s, what, e);
}

int store_silence(struct store *s, struct silence *what, struct err *e)
{
	return write_begin(s, e) != 0 ? -1 : write_end(s, start_silence(s, what, e), e);
}

/* End a silence. `why` is NULL if the silence has expired or the finding has stayed ok. */
static int end_silence(struct store *s, int64_t id, const char *why, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct silence what;
	int rc = -1;

	if (read_silence(s->db, id, &what, e) != 0)
		return -1;
	if (why == NULL)
		why = what.until_ms <= clock_wall(s->clock) ? SILENCE_EXPIRED
							    : "the finding stayed ok";
	if (list_excepted(s, &what, &hosts, e) == 0 && write_silence_end(s, id, why, e) == 0)
		rc = apply_exception(s, &what, &hosts, "exception ended", e);
	silence_finish(&what);
	return rc;
}

int store_end_silence(struct store *s, int64_t id, const char *why, struct err *e)
{
	return write_begin(s, e) != 0 ? -1 : write_end(s, end_silence(s, id, why, e), e);
}

/* Begin or end a silence that is due. */
static int advance_silence(struct store *s, int64_t id, struct err *e)
{
	CLEANUP(silence_finish) struct silence what = {0};

	if (read_silence(s->db, id, &what, e) != 0)
		return -1;
	if (!what.begins_later || what.until_ms <= clock_wall(s->clock))
		return end_silence(s, id, NULL, e);
	what.begins_later = false;
	if (db_run(s->db, "UPDATE silence SET due_ms=until_ms WHERE id=?", DB_ARGS(db_int(id)),
		    e) != 0)
		return -1;
	return apply_silence(s, &what, e);
}

static int expire_silences(struct store *s, int64_t *next_ms, struct err *e)
{
	int64_t id;

	do {
		if (db_one_int(&id, 0, s->db,
			    "SELECT id FROM silence WHERE ended IS NULL AND due_ms<=?",
			    DB_ARGS(db_int(clock_wall(s->clock))), e) != 0 ||
			(id != 0 && advance_silence(s, id, e) != 0))
			return -1;
	} while (id != 0);
	return db_one_int(next_ms, 0, s->db, "SELECT min(due_ms) FROM silence WHERE ended IS NULL",
		DB_NONE, e);
}

int store_expire_silences(struct store *s, int64_t *next_ms, struct err *e)
{
	*next_ms = 0;
	return write_begin(s, e) != 0 ? -1 : write_end(s, expire_silences(s, next_ms, e), e);
}

static int revive_silence(struct store *s, int64_t id, struct err *e)
{
	CLEANUP(silence_finish) struct silence what = {0};

	if (db_run(s->db, "UPDATE silence SET ended=NULL WHERE id=?", DB_ARGS(db_int(id)), e) !=
			0 ||
		read_silence(s->db, id, &what, e) != 0)
		return -1;
	return apply_silence(s, &what, e);
}

/* Of a finding's silences, only the latest comes back. */
static int revive_silences(struct store *s, struct err *e)
{
	int64_t id;

	do {
		if (db_one_int(&id, 0, s->db,
			    "SELECT id FROM silence s WHERE ended='" SILENCE_EXPIRED
			    "' AND until_ms>? AND NOT EXISTS(SELECT 1 FROM silence"
			    " WHERE id>s.id AND kind='finding' AND kind=s.kind"
			    " AND hosts=s.hosts AND checks=s.checks)",
			    DB_ARGS(db_int(clock_wall(s->clock))), e) != 0 ||
			(id != 0 && revive_silence(s, id, e) != 0))
			return -1;
	} while (id != 0);
	return 0;
}

int store_revive_silences(struct store *s, struct err *e)
{
	return write_begin(s, e) != 0 ? -1 : write_end(s, revive_silences(s, e), e);
}

static int find_key(struct store *s, const char *key, int64_t *id, struct err *e)
{
	return db_one_int(
		id, 0, s->db, "SELECT id FROM silence WHERE key=?", DB_ARGS(db_text(key)), e);
}

/* End and delete a silence that was removed from the ops repo, to allow adding it again. */
static int remove_planned(struct store *s, const char *key, struct err *e)
{
	int64_t id;

	if (find_key(s, key, &id, e) != 0 ||
		end_silence(s, id, "removed from the ops repo", e) != 0)
		return -1;
	return db_run(s->db, "DELETE FROM silence WHERE id=?", DB_ARGS(db_int(id)), e);
}

/* Start new silences before ending old ones, so that an extended exception has no gap. */
static int put_planned(struct store *s, struct silence *list, size_t n, struct err *e)
{
	CLEANUP(strs_finish) struct strs old = {0}, keys = {0};

	if (read_strs(&old, s->db,
		    "SELECT key FROM silence WHERE key>'' AND +ended IS NULL AND until_ms>?",
		    DB_ARGS(db_int(clock_wall(s->clock))), e) != 0)
		return -1;
	for (size_t i = 0; i < n; i++) {
		strs_add(&keys, list[i].key);
		if (find_key(s, list[i].key, &list[i].id, e) != 0)
			return -1;
		if (list[i].id == 0 && start_silence(s, &list[i], e) != 0)
			return -1;
	}
	for (size_t i = 0; i < old.n; i++)
		if (!strs_has(&keys, old.v[i]) && remove_planned(s, old.v[i], e) != 0)
			return -1;
	return 0;
}

int store_put_planned(struct store *s, struct silence *list, size_t n, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, put_planned(s, list, n, e), e);
}
