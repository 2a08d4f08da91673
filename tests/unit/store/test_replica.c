/* The copy that other users read: it equals the store, and locks on it stop nobody. */
#include "config.h"

#include <fcntl.h>
#include <grp.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "io/db/db.h"
#include "store/read.h"
#include "store/write.h"
#include "tests/unit/scratch.h"

#define T0 INT64_C(1780000000000)
#define VIEWER 54322
#define VIEWERS 54321
#define WRITE_LOCK 120 /* in the -shm file (sqlite.org/walformat.html) */

struct place {
	char *dir;
	int64_t now;
	struct clock clock;
	struct fleet fleet;
	struct catalogue catalogue;
	struct store *s;
	struct err e;
};

#define OK(p, call)                                                                                \
	do {                                                                                       \
		if ((call) != 0)                                                                   \
			fail_msg("%s", (p)->e.msg);                                                \
	} while (0)

static void add_host(struct place *p, const char *name)
{
	struct host *h = ARR_ADD(p->fleet.hosts, p->fleet.host_count, p->fleet.host_cap);

	*h = (struct host){.name = xstrdup(name)};
}

static int set_up(void **state)
{
	struct place *p = xcalloc(1, sizeof *p);
	struct check *c =
		ARR_ADD(p->catalogue.checks, p->catalogue.check_count, p->catalogue.check_cap);

	p->dir = scratch_new();
	p->now = T0;
	p->clock = clock_frozen(&p->now);
	*c = (struct check){.name = xstrdup("disk"), .everywhere = true, .every_ms = 60000};
	add_host(p, "db1");
	add_host(p, "web1");
	assert_true(geteuid() != 0 || chown(p->dir, 0, VIEWERS) == 0);
	OK(p, store_open(&p->s, p->dir, &p->clock, &p->e));
	OK(p, store_put_fleet(p->s, &p->fleet, &p->catalogue, NULL, &p->e));
	store_share(p->s);
	*state = p;
	return 0;
}

static int tear_down(void **state)
{
	struct place *p = *state;

	store_close(p->s);
	for (size_t i = 0; i < p->fleet.host_count; i++)
		host_finish(&p->fleet.hosts[i]);
	free(p->fleet.hosts);
	check_finish(&p->catalogue.checks[0]);
	free(p->catalogue.checks);
	scratch_free(p->dir);
	free(p);
	return 0;
}

/* A judgement of web1 with metrics, output, and a change of state at each call. */
static void put_finding(struct place *p)
{
	int n = (int)((p->now - T0) / 60000);
	struct metric m = {.name = (char *)"used", .unit = (char *)"%", .value = n};
	struct sample s = {
		.check = (char *)"disk", .command = (char *)"df", .out = (char *)"x", .out_len = 1};
	struct finding f = {.host = (char *)"web1",
		.check = (char *)"disk",
		.state = n % 2 ? FINDING_CRIT : FINDING_OK,
		.summary = (char *)"so full",
		.facts = n % 3 ? (char *)"{}" : NULL,
		.metrics = &m,
		.metric_count = n % 5 ? 1 : 0,
		.at_ms = p->now};

	OK(p, store_put_finding(p->s, &f, 1, 1, NULL, &s, n % 4 ? 1 : 0, &p->e));
	p->now += 60000;
}

static void put_audit(struct place *p)
{
	struct audit_row r = {
		.who = (char *)"max", .role = (char *)"operator", .request = (char *)"sweep"};

	OK(p, store_audit(p->s, &r, &p->e));
	free(r.hash);
}

/* ---- the copy equals the store ---- */

static void read_texts(
	struct strs *out, struct db *d, const char *sql, const struct db_arg *args, size_t n)
{
	struct db_rows *q;
	struct err e;

	q = db_query(d, sql, args, n, &e);
	while (db_next(q, &e))
		strs_add(out, db_col_null(q, 0) ? "" : db_col_text(q, 0));
	if (db_end(q))
		fail_msg("%s", e.msg);
}

/* Every value of every table, as SQL literals. */
static char *dump(const char *dir, const char *name)
{
	char *path = path_join(dir, name), *text;
	struct strs tables = {0}, rows = {0};
	struct db *d;
	struct err e;

	if (db_open(&d, path, DB_READ, name, &e))
		fail_msg("%s", e.msg);
	read_texts(&tables, d, "SELECT name FROM sqlite_schema WHERE type='table' ORDER BY name",
		DB_NONE);
	assert_true(tables.n > 10);
	for (size_t i = 0; i < tables.n; i++) {
		struct strs columns = {0};
		char *list, *sql;

		read_texts(&columns, d, "SELECT 'quote(' || name || ')' FROM pragma_table_info(?)",
			DB_ARGS(db_text(tables.v[i])));
		list = strs_join(&columns, " || ',' || ");
		sql = xasprintf("SELECT %s FROM %s ORDER BY 1", list, tables.v[i]);
		strs_add(&rows, tables.v[i]);
		read_texts(&rows, d, sql, DB_NONE);
		free(sql);
		free(list);
		strs_finish(&columns);
	}
	text = strs_join(&rows, "\n");
	db_close(d);
	strs_finish(&tables);
	strs_finish(&rows);
	free(path);
	return text;
}

static void assert_equal_copy(const struct place *p)
{
	char *own = dump(p->dir, "store.db"), *copy = dump(p->dir, "readers.db");

	assert_string_equal(copy, own);
	free(own);
	free(copy);
}

static void every_change_is_carried_over(void **state)
{
	struct place *p = *state;
	struct proposal_row row = {.p = {.title = xstrdup("t"), .plan = xstrdup("00")}};

	row.p.state = PROPOSAL_PROPOSED;
	row.source = xstrdup("{}");
	for (int i = 0; i < 25; i++)
		put_finding(p);
	put_audit(p);
	OK(p, store_set(p->s, "estate", "home", &p->e));
	OK(p, store_put_doc(p->s, "runbook", "disk", "text", 4, &p->e));
	OK(p, store_put_proposal(p->s, &row, &p->e));
	OK(p, store_set_proposal_state(
		      p->s, row.p.id, PROPOSAL_PROPOSED, PROPOSAL_WITHDRAWN, NULL, &p->e));
	assert_equal_copy(p);
	/* A group in which one write is undone, and one that is undone as a whole. */
	OK(p, store_begin(p->s, &p->e));
	OK(p, store_set(p->s, "estate", "elsewhere", &p->e));
	assert_int_equal(store_set_proposal_state(
				 p->s, "P-9", PROPOSAL_PROPOSED, PROPOSAL_WITHDRAWN, NULL, &p->e),
		-1);
	OK(p, store_commit(p->s, &p->e));
	OK(p, store_begin(p->s, &p->e));
	OK(p, store_set(p->s, "estate", "nowhere", &p->e));
	store_rollback(p->s);
	put_audit(p);
	/* The host leaves the fleet with all that is known about it. */
	host_finish(&p->fleet.hosts[--p->fleet.host_count]);
	OK(p, store_put_fleet(p->s, &p->fleet, &p->catalogue, NULL, &p->e));
	assert_equal_copy(p);
	assert_int_equal(store_announced(p->s), store_seq(p->s));
	proposal_row_finish(&row);
}

/* ---- other users ---- */

struct other {
	pid_t pid;
	int to, from;
};

/* Another user opens a file and locks one byte for reading, until the test ends it. */
static struct other lock_as_viewer(const char *path, off_t byte)
{
	int to[2], from[2];
	struct other o;
	char ok;

	assert_int_equal(pipe(to) | pipe(from), 0);
	o = (struct other){.pid = fork(), .to = to[1], .from = from[0]};
	if (o.pid == 0) {
		struct flock lock = {.l_type = F_RDLCK, .l_start = byte, .l_len = 1};
		int fd;

		close(to[1]);
		if (setgroups(0, NULL) || setgid(VIEWERS) || setuid(VIEWER))
			_exit(2);
		fd = open(path, O_RDONLY);
		ok = fd >= 0 && fcntl(fd, F_SETLK, &lock) == 0;
		_exit(write(from[1], &ok, 1) != 1 || read(to[0], &ok, 1) != 0);
	}
	close(to[0]);
	close(from[1]);
	assert_int_equal(read(o.from, &ok, 1), 1);
	if (!ok)
		fail_msg("the viewer cannot lock %s", path);
	return o;
}

static void end_viewer(struct other *o)
{
	int status;

	close(o->to);
	close(o->from);
	assert_int_equal(waitpid(o->pid, &status, 0), o->pid);
	assert_int_equal(status, 0);
}

/* How many audit rows another user reads; -1 if it cannot read the store. */
static int count_as_viewer(const struct place *p)
{
	pid_t pid = fork();
	int status;

	if (pid == 0) {
		struct audit_row *rows;
		struct reader *r;
		size_t n;

		if (setgroups(0, NULL) || setgid(VIEWERS) || setuid(VIEWER) ||
			reader_open(&r, p->dir, NULL) || reader_audit(r, 0, 100, &rows, &n, NULL))
			_exit(255);
		_exit((int)n);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status) == 255 ? -1 : WEXITSTATUS(status);
}

/* What the event loop does: tend until nothing is left to do at once. */
static int64_t tend(struct place *p)
{
	int64_t wait_ms = 0;

	for (int i = 0; wait_ms == 0; i++) {
		assert_true(i < 1000);
		OK(p, store_tend(p->s, false, &wait_ms, &p->e));
	}
	return wait_ms;
}

static void others_cannot_open_the_store_itself(void **state)
{
	static const char *const names[] = {"store.db", "store.db-wal", "store.db-shm"};
	struct place *p = *state;

	for (size_t i = 0; i < 3; i++) {
		char *path = path_join(p->dir, names[i]);
		struct stat st;

		assert_int_equal(stat(path, &st), 0);
		assert_int_equal(st.st_mode & 0777, 0600);
		free(path);
	}
	if (geteuid() != 0)
		skip();
	put_audit(p);
	assert_int_equal(count_as_viewer(p), 1);
}

static void a_lock_on_the_copy_stops_nobody(void **state)
{
	struct place *p = *state;
	char *db = path_join(p->dir, "readers.db");
	char *real = realpath(db, NULL), *real_shm = xasprintf("%s-shm", real);
	int64_t wait_ms, before = store_announced(p->s);
	struct other viewer;
	struct stat st;
	int held;

	if (geteuid() != 0)
		skip();
	viewer = lock_as_viewer(real_shm, WRITE_LOCK);
	held = open(real, O_RDONLY | O_CLOEXEC);
	/* The store is written as if nothing was. Readers see the old state, and that it is old. */
	put_audit(p);
	put_audit(p);
	assert_int_equal(count_as_viewer(p), 0);
	assert_int_equal(store_announced(p->s), before);
	assert_int_equal(store_tend(p->s, false, &wait_ms, &p->e), -1);
	assert_int_equal(p->e.code, ERR_BUSY);
	assert_int_equal(wait_ms, 10000);
	/* Not before its time, and then a new file. */
	p->now += 9999;
	assert_int_equal(tend(p), 1);
	assert_int_equal(count_as_viewer(p), 0);
	p->now += 1;
	OK(p, store_tend(p->s, false, &wait_ms, &p->e));
	put_audit(p); /* while it is being made */
	assert_int_equal(tend(p), -1);
	assert_int_equal(count_as_viewer(p), 3);
	assert_int_equal(store_announced(p->s), store_seq(p->s));
	put_audit(p);
	assert_equal_copy(p);
	/* The old one takes no space, although somebody still holds it. */
	assert_int_equal(fstat(held, &st), 0);
	assert_int_equal(st.st_size, 0);
	assert_int_equal(st.st_nlink, 0);
	close(held);
	end_viewer(&viewer);
	free(db);
	free(real);
	free(real_shm);
}

static void a_reader_notices_the_new_copy(void **state)
{
	struct place *p = *state;
	char *path = path_join(p->dir, "readers.db");
	struct err e;
	struct db *d;
	int64_t n;

	put_audit(p);
	if (db_open(&d, path, DB_READ, "the store", &e))
		fail_msg("%s", e.msg);
	assert_int_equal(db_one_int(&n, 0, d, "SELECT count(*) FROM audit", DB_NONE, &e), 0);
	assert_int_equal(n, 1);
	/* A restarted server makes another copy. */
	store_close(p->s);
	OK(p, store_open(&p->s, p->dir, &p->clock, &p->e));
	p->now++;
	store_share(p->s);
	assert_false(db_is_current(d));
	assert_int_equal(
		db_one_int(&n, 0, d, "SELECT sum(length(hash)) FROM audit", DB_NONE, &e), -1);
	assert_int_equal(e.code, ERR_BUSY);
	db_close(d);
	free(path);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(every_change_is_carried_over),
		TEST(others_cannot_open_the_store_itself),
		TEST(a_lock_on_the_copy_stops_nobody),
		TEST(a_reader_notices_the_new_copy),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
