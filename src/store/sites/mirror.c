#include "config.h"

#include "store/sites/mirror.h"

#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/finding/cause.h"
#include "store/internal.h"
#include "store/lock.h"
#include "store/schema.h"

#define MARK_FILE "mirror" /* name of the file that marks a store as a disposable mirror */
#define SIZE_PRAGMA "PRAGMA max_page_count=1048576"
#define COUNT_MAX 999999999
#define YEAR_MS ((int64_t)366 * 86400 * 1000)

/* Match names that start with "SITE/", where ?1 is the site. In ASCII, '0' follows '/'. */
#define OF_SITE(column) "(" column ">=?1||'/' AND " column "<?1||'0')"
#define SITE_HISTORY "(host=?1 OR " OF_SITE("host") ")"

static void delete_store(const char *dir)
{
	static const char *const parts[] = {"-shm", "-wal", ""};

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		CLEANUP_FREE char *path = xasprintf("%s/" STORE_DB_NAME "%s", dir, parts[i]);

		unlink(path);
	}
}

int mirror_open(struct store **out, const char *dir, const struct clock *clock, struct err *e)
{
	CLEANUP_FREE char *mark = path_join(dir, MARK_FILE), *db = path_join(dir, STORE_DB_NAME);
	int rc;

	*out = NULL;
	if (store_exists(dir) && !file_exists(mark))
		return err_set(e, ERR_REFUSED,
			"%s has the store of a server, not a mirror of the sites: choose another "
			"directory",
			dir);
	if (make_store_dir(dir, e) != 0 || file_write(mark, "", 0, 0640, e) != 0)
		return -1;
	/* Delete an outdated mirror and fetch it again; migrating would leave a useless backup. */
	if (schema_check_file(db, NULL) == ERR_BUSY)
		delete_store(dir);
	rc = store_open(out, dir, clock, e);
	if (rc == 0 && store_verify(dir, e) != 0) {
		store_close(TAKE(*out));
		rc = -1;
	}
	if (rc != 0 && (e->code == ERR_INPUT || e->code == ERR_CONFLICT)) {
		delete_store(dir);
		rc = store_open(out, dir, clock, e);
	}
	if (rc != 0 || db_script((*out)->db, SIZE_PRAGMA, e) != 0 ||
		store_set(*out, "mirror", "1", e) != 0) {
		store_close(TAKE(*out));
		return -1;
	}
	store_share(*out);
	return 0;
}

static int to_arg(
	struct db_arg *out, enum record_field_type type, const char *value, int64_t now_ms)
{
	int64_t most = type == RECORD_DURATION ? YEAR_MS : COUNT_MAX;
	long long n;

	*out = db_text(value);
	if (type == RECORD_TEXT)
		return strlen(value) <= 4 * RECORD_TEXT_MAX ? 0 : -1;
	if (type == RECORD_NAME)
		return !*value || name_is_valid(value) ? 0 : -1;
	if (!str_int(value, 0, LLONG_MAX, &n))
		return -1;
	if (type == RECORD_TIME)
		most = now_ms;
	*out = db_int(n < most ? n : most);
	return 0;
}

/* The functions below each store a record: v[0] is the site's name; the record's fields follow. */

static int put_check(struct store *s, const struct db_arg *v, struct err *e)
{
	return db_run(s->db,
		"REPLACE INTO checks(name, title, runbook, pane, view_name, columns, has_logs)"
		" VALUES(?, ?, nullif(?, ''), ?, nullif(?, ''), ?, 0)",
		v + 1, 6, e);
}

/* Insert or update a host. A new host sorts last until number_hosts has run. */
static int put_host(struct store *s, const struct db_arg *v, struct err *e)
{
	return db_run(s->db,
		"INSERT INTO host(name, pos, address, transport, tags, groups, behind, state,"
		" checked, since_ms, at_ms, error, seq, folded)"
		" VALUES(?1||'/'||?2, ?3 + 1000000000, ?4, ?5, ?6, ?7, ?1||'/'||nullif(?8, ''), ?9,"
		" ?10, ?11, ?12, nullif(?13, ''), (SELECT n + 1 FROM counter WHERE name='seq'), 0)"
		" ON CONFLICT(name) DO UPDATE SET state=?9, checked=?10, since_ms=?11, at_ms=?12,"
		" error=excluded.error, seq=excluded.seq",
		v, 13, e);
}

/* Sites publish no diffs, so store dummies that show whether a finding drifted or rules fired. */
static int put_detail(struct store *s, int64_t id, bool differs, int64_t rules, struct err *e)
{
	CLEANUP(buf_finish) struct buf causes = {0};

	for (int i = 0; i < rules && i < 2; i++)
		cause_add(&causes, FINDING_WARN, CAUSE_RULE, "published");
	if (!differs && !rules)
		return db_run(s->db, "DELETE FROM detail WHERE id=?", DB_ARGS(db_int(id)), e);
	return db_run(s->db,
		"INSERT INTO detail(id, diff, causes) VALUES(?1, ?2, ?3)"
		" ON CONFLICT(id) DO UPDATE SET diff=?2, causes=?3",
		DB_ARGS(db_int(id), db_text(differs ? "" : NULL), db_text(causes.data)), e);
}

static int put_silenced(
	struct store *s, const struct db_arg *v, enum silence_type type, bool on, struct err *e)
{
	return db_run(s->db,
		on ? "INSERT OR IGNORE INTO silenced VALUES(?1||'/'||?2, ?4, ?3, 0)"
		   : "DELETE FROM silenced WHERE host=?1||'/'||?2 AND kind=?4 AND check_name=?3",
		DB_ARGS(v[0], v[1], v[2], db_text(silence_table[type].stored)), e);
}

#define FINDING_SET                                                                                \
	"state, cond, summary, metrics, items, host_values, added, removed, fingerprint, at_ms,"   \
	" since_ms, every_ms"
#define FINDING_VALUES                                                                             \
	"?4, ?5, ?6, ?7, ?8, nullif(?9, ''), ?10, ?11, ?1||'/'||nullif(?12, ''), ?13, ?14, ?15"

/* Store a finding. Prefix the fingerprint with the site, so that drift is grouped per site. */
static int put_finding(struct store *s, const struct db_arg *v, struct err *e)
{
	CLEANUP_FREE char *host = xasprintf("%s/%s", (const char *)v[0].p, (const char *)v[1].p);
	struct db_arg row[16];
	int64_t id;

	if (db_one_int(&id, 0, s->db,
		    "SELECT id FROM finding WHERE host=?1||'/'||?2 AND held=0 AND check_name=?3", v,
		    3, e) != 0 ||
		(id == 0 && write_finding_id(s, v[2].p, &id, e) != 0))
		return -1;
	memcpy(row, v, sizeof row);
	row[15] = db_int(id);
	if (db_run(s->db,
		    "INSERT INTO finding(id, host, check_name, held, valid_until_ms, " FINDING_SET
		    ") VALUES(?16, ?1||'/'||?2, ?3, 0, 0, " FINDING_VALUES ")"
		    " ON CONFLICT(id) DO UPDATE SET (" FINDING_SET ")=(" FINDING_VALUES ")",
		    row, 16, e) != 0 ||
		write_events(s, host, v[2].p, v[8].p, v[12].i, e) != 0 ||
		put_detail(s, id, v[15].i, v[16].i, e) != 0 ||
		put_silenced(s, v, SILENCE_FINDING, v[17].i, e) != 0)
		return -1;
	return put_silenced(s, v, SILENCE_HOSTS, v[18].i, e);
}

/* Store a proposal. The creation time goes into the high bits of column `n`, the sort key. */
static int put_proposal(struct store *s, const struct db_arg *v, struct err *e)
{
	static const char topic[] = "INSERT OR IGNORE INTO topic VALUES(?, ?, ?)";
	CLEANUP(strs_finish) struct strs findings = {0};
	struct db_arg row[11];
	int64_t n;

	if (db_one_int(&n, v[2].i << 20, s->db,
		    "SELECT max(n) + 1 FROM proposal WHERE n>=?1 << 20 AND n<(?1 + 1) << 20", v + 2,
		    1, e) != 0)
		return -1;
	memcpy(row, v, sizeof row);
	row[10] = db_int(n);
	if (db_run(s->db,
		    "INSERT INTO proposal(full_id, created_ms, moved_ms, state, title, proposer, "
		    "hosts,"
		    " commit_id, question, n, expires_ms, proposer_uid)"
		    " VALUES(?1||'/P-'||?2, ?3, ?4, ?5, ?6, ?7,"
		    " ?1||'/'||replace(nullif(?8, ''), char(10), char(10)||?1||'/'),"
		    " nullif(?9, ''), ?10, ?11, 0, 0)",
		    row, 11, e) != 0 ||
		(!str_empty(v[10].p) &&
			db_run(s->db, topic, DB_ARGS(db_int(n), db_text("agent"), v[10]), e) != 0))
		return -1;
	strs_split(&findings, v[11].p, '\n');
	for (size_t i = 0; i < findings.n; i++) {
		CLEANUP_FREE char *name = xasprintf("%s/%s", (const char *)v[0].p, findings.v[i]);

		if (db_run(s->db, topic, DB_ARGS(db_int(n), db_text("finding"), db_text(name)),
			    e) != 0)
			return -1;
	}
	return 0;
}

/* Store a state change. A record without a host marks a gap in the history of the whole site. */
static int put_transition(struct store *s, const struct db_arg *v, struct err *e)
{
	return db_run(s->db,
		"INSERT INTO transition(at_ms, host, check_name, was, became, summary, cause)"
		" VALUES(?3, coalesce(?1||'/'||nullif(?4, ''), ?1), ?5, ?6, ?7, ?8, nullif(?9, "
		"''))",
		v, 9, e);
}

static const struct {
	int (*put)(struct store *s, const struct db_arg *v, struct err *e);
	const char *clear[2];
} types[RECORD_TYPE_COUNT] = {
	/* clang-format off */
	[RECORD_CHECK] = {put_check, {"DELETE FROM checks WHERE ?1 NOTNULL"
		" AND name NOT IN (SELECT check_name FROM finding)"}},
	[RECORD_HOST] = {put_host, {"DELETE FROM host WHERE " OF_SITE("name"),
		"REPLACE INTO counter SELECT 'fleet', n + 1 FROM counter"
		" WHERE name='seq' AND ?1 NOTNULL"}},
	[RECORD_FINDING] = {put_finding, {"DELETE FROM finding WHERE " OF_SITE("host"),
		"DELETE FROM silenced WHERE " OF_SITE("host")}},
	[RECORD_PROPOSAL] = {put_proposal, {
		"DELETE FROM topic WHERE proposal IN (SELECT n FROM proposal"
		" WHERE " OF_SITE("full_id") ")",
		"DELETE FROM proposal WHERE " OF_SITE("full_id")}},
	[RECORD_TRANSITION] = {put_transition, {"DELETE FROM transition WHERE " SITE_HISTORY,
		"DELETE FROM event WHERE " OF_SITE("host")}},
	/* clang-format on */
};

int mirror_clear(struct store *s, const char *site, enum record_type type, struct err *e)
{
	for (size_t i = 0; i < 2 && types[type].clear[i]; i++)
		if (db_run(s->db, types[type].clear[i], DB_ARGS(db_text(site)), e) != 0)
			return -1;
	return 0;
}

int mirror_put(struct store *s, const char *site, enum record_type type, const char *const *values,
	size_t n, struct err *e)
{
	const struct record_row *row = &record_table[type];
	struct db_arg v[RECORD_FIELDS_MAX + 1] = {db_text(site)};
	int64_t now_ms = clock_wall(s->clock);

	for (size_t i = 0; row->fields[i].name; i++)
		if (i >= n || to_arg(&v[i + 1], row->fields[i].type, values[i], now_ms) != 0)
			return err_set(e, ERR_INPUT,
				"the shared database has an invalid %s.%s: \"%.40s\"", row->name,
				row->fields[i].name, i < n ? values[i] : "");
	return types[type].put(s, v, e);
}

int mirror_sort_history(struct store *s, struct err *e)
{
	if (db_run(s->db, "UPDATE transition SET id=-id", DB_NONE, e) != 0)
		return -1;
	return db_run(s->db,
		"UPDATE transition SET id=new FROM (SELECT id AS old,"
		" row_number() OVER (ORDER BY at_ms, -id) AS new FROM transition) WHERE id=old",
		DB_NONE, e);
}

int mirror_prune(struct store *s, struct err *e)
{
	/* clang-format off */
	static const char sql[] = "DELETE FROM transition WHERE " SITE_HISTORY
		" AND (at_ms<?2 OR id<=(SELECT id FROM transition WHERE " SITE_HISTORY
		" ORDER BY id DESC LIMIT 1 OFFSET ?3))";
	/* clang-format on */
	CLEANUP(strs_finish) struct strs sites = {0};

	if (mirror_sites(s, &sites, e) != 0)
		return -1;
	for (size_t i = 0; i < sites.n; i++)
		if (write_run(s, sql,
			    DB_ARGS(db_text(sites.v[i]),
				    db_int(clock_wall(s->clock) - TRANSITIONS_MS),
				    db_int(TRANSITIONS_MAX)),
			    e) != 0)
			return -1;
	return 0;
}

/* Renumber the hosts, because readers need consecutive positions. */
static int number_hosts(struct store *s, struct err *e)
{
	int64_t holes;

	if (db_one_int(&holes, 0, s->db,
		    "SELECT (SELECT max(pos) + 1 FROM host) - count(*) FROM host", DB_NONE, e) != 0)
		return -1;
	if (holes == 0)
		return 0;
	return db_script(s->db,
		"UPDATE host SET pos=new FROM (SELECT name AS which, row_number() OVER"
		" (ORDER BY substr(name, 1, instr(name, '/')), pos) - 1 AS new FROM host)"
		" WHERE name=which AND pos<>new;"
		"REPLACE INTO counter SELECT 'fleet', n + 1 FROM counter WHERE name='seq'",
		e);
}

int mirror_sites(struct store *s, struct strs *out, struct err *e)
{
	return read_strs(out, s->db, "SELECT name FROM site", DB_NONE, e);
}

int mirror_mark(struct store *s, const char *site, struct mirror_mark *out, struct err *e)
{
	struct db_rows *q;

	*out = (struct mirror_mark){.version = -1};
	q = db_query(s->db,
		"SELECT version, fleet_version, proposals_version, transition, transition_id,"
		" transition_ms"
		" FROM site WHERE name=?",
		DB_ARGS(db_text(site)), e);
	if (db_next(q, e))
		*out = (struct mirror_mark){db_col_int(q, 0), db_col_int(q, 1), db_col_int(q, 2),
			db_col_int(q, 3), db_col_int(q, 4), db_col_int(q, 5)};
	return db_end(q);
}

int mirror_put_site(struct store *s, const struct snap_site *site, const struct mirror_mark *mark,
	struct err *e)
{
	if (number_hosts(s, e) != 0)
		return -1;
	return db_run(s->db,
		"REPLACE INTO site VALUES(?, ?, ?, ?, nullif(?, ''), ?, ?, ?, ?, ?, ?)",
		DB_ARGS(db_text(site->name), db_int(site->own), db_int(site->swept_ms),
			db_int(site->every_ms), db_text(site->problem), db_int(mark->version),
			db_int(mark->fleet_version), db_int(mark->proposals_version),
			db_int(mark->transition), db_int(mark->transition_id),
			db_int(mark->transition_ms)),
		e);
}

int mirror_remove_site(struct store *s, const char *site, struct err *e)
{
	for (enum record_type type = RECORD_HOST; type < RECORD_TYPE_COUNT; type++)
		if (mirror_clear(s, site, type, e) != 0)
			return -1;
	if (number_hosts(s, e) != 0)
		return -1;
	return db_run(s->db, "DELETE FROM site WHERE name=?", DB_ARGS(db_text(site)), e);
}
