#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/fleet/fleet.h"
#include "io/db/db.h"
#include "store/read.h"
#include "tests/unit/scratch.h"
#include "ui/rows/rows.h"
#include "ui/rows/visit.h"

#define NOW INT64_C(1795504320000) /* Tuesday, 2026-11-24T07:12:00Z */
#define CHANGES 30000

struct place {
	char *dir;
	int64_t now;
	struct clock clock;
	struct store *store;
	struct db *db;
	struct reader *reader;
	struct snapshot *snap;
	struct visit visit;
	struct subject about;
	struct list list;
	struct err e;
};

#define OK(p, call)                                                                                \
	do {                                                                                       \
		if ((call) != 0)                                                                   \
			fail_msg("%s", (p)->e.msg);                                                \
	} while (0)

/* Three changes of state in each fifth minute, whose ids are not in the order of time. */
static const char past[] =
	"WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i<30000)"
	" INSERT INTO transition SELECT i, 1795504320000 - (i * 7919 % 10000 + 1) * 300000,"
	" iif(i % 2, 'web1', 'nas'), 'disk', 'ok', 'warn', 'trouble ' || i || ';', NULL FROM c;"
	"WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i<1500)"
	" INSERT INTO proposal(n, title, proposer, state, hosts, created_ms, expires_ms, moved_ms,"
	" question, proposer_uid) SELECT i, 'wish ' || i || ';', 'max', 'rejected', 'nas',"
	" 1700000000000 + i * 1000, 0, 1700000000000 + i * 1000, 0, 0 FROM c;"
	"WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i<1500)"
	" INSERT INTO log SELECT i, printf('%07xabc', i), 'max', 'work', 'Why.' || char(10) || 'As'"
	" || i || 'said.', 1600000000000 - i * 1000, 'refs/web1/file-' || i || '.conf' FROM c";

static int set_up(void **state)
{
	static const char yaml[] = "estate: e\nhosts:\n  web1: {address: localhost, tags: [web]}\n"
				   "  nas: {address: localhost}\n";
	struct place *p = *state = xcalloc(1, sizeof *p);
	CLEANUP_FREE char *path = path_join(p->dir = scratch_new(), "store.db");
	struct fleet *fleet;

	setenv("TZ", "UTC", 1);
	tzset();
	p->now = NOW;
	p->clock = clock_frozen(&p->now);
	OK(p, store_open(&p->store, p->dir, &p->clock, &p->e));
	OK(p, fleet_read(&fleet, yaml, strlen(yaml), "fleet.yml", &p->e));
	OK(p, store_put_fleet(p->store, fleet, &(struct catalogue){0}, NULL, &p->e));
	fleet_free(fleet);
	OK(p, db_open(&p->db, path, DB_WRITE, "the store", &p->e));
	OK(p, db_script(p->db, past, &p->e));
	OK(p, reader_open(&p->reader, p->dir, &p->e));
	OK(p, reader_snapshot(p->reader, &p->snap, &p->e));
	visit_begin(&p->visit, NULL, NOW);
	return 0;
}

static int tear_down(void **state)
{
	CLEANUP_FREE struct place *p = *state;

	list_finish(&p->list);
	snapshot_free(p->snap);
	reader_close(p->reader);
	db_close(p->db);
	store_close(p->store);
	scratch_free(p->dir);
	return 0;
}

static void refill(struct place *p)
{
	rows_fill(&p->list, &rows_timeline,
		&(struct rows_input){.snap = p->snap,
			.reader = p->reader,
			.about = &p->about,
			.visit = &p->visit,
			.now_ms = p->now});
}

/* Search in turns, as the cockpit does, and return the number of rows. */
static size_t search(struct place *p, const char *filter)
{
	OK(p, filter_set(&p->list.filter, filter, &p->e));
	do
		refill(p);
	while (p->list.searching);
	return p->list.row_count;
}

static void a_filter_finds_what_is_not_loaded(void **state)
{
	struct place *p = *state;

	assert_in_range(search(p, ""), 1000, 1002);
	assert_int_equal(search(p, "\"trouble 12345;\""), 1);
	assert_string_equal(p->list.rows[0].text, "disk: trouble 12345;");
	assert_string_equal(p->list.cut, "");
	assert_int_equal(search(p, "\"wish 1;\""), 2);
	assert_string_equal(p->list.rows[0].subject.proposal, "P-1");
	assert_int_equal(search(p, "file-1499.conf"), 1);
	assert_int_equal(search(p, "as1499said"), 1);
	assert_int_equal(search(p, "00005dbabc"), 1);
	assert_int_equal(search(p, "wish 7;|file-7\\."), 3);
	assert_int_equal(search(p, "nowhere"), 0);
	assert_string_equal(p->list.empty, "nothing in the past matches the filter");
}

/* The store skips what lacks a word. That must not hide the words that only the rows have. */
static void each_part_of_a_row_is_found(void **state)
{
	static const char *const filters[] = {"Mar", "\"02  2020\"", "vault",
		"zpool:", "\"zpool: ok\"", "again;", "healed", "\"healed; by\"", "HAND",
		"2020-03-01|nowhere", "x|y|z|healed"};
	struct place *p = *state;

	OK(p, db_script(p->db,
		      "DELETE FROM log; DELETE FROM proposal WHERE n>1; DELETE FROM transition;"
		      "INSERT INTO transition VALUES(1, 1583150400000, 'vault', 'zpool', 'crit', "
		      "'ok',"
		      " 'at 2020-03-01T12:00:00Z healed', 'by hand');"
		      "INSERT INTO topic VALUES(1, 'agent', 'wren')",
		      &p->e));
	for (size_t i = 0; i < sizeof filters / sizeof *filters; i++)
		if (!search(p, filters[i]) || !list_at(&p->list, p->list.row_count - 1)->sign)
			fail_msg("%s is not found", filters[i]);
	assert_int_equal(search(p, "wren"), 1);
	assert_int_equal(search(p, "proposed"), 1);
	assert_int_equal(search(p, "closed"), 1);
	assert_int_equal(search(p, "p-1"), 2);
	assert_int_equal(search(p, "nas"), 2);
	assert_int_equal(search(p, "vau.t"), 0);
}

static void days_go_together_with_words(void **state)
{
	struct place *p = *state;

	assert_int_equal(search(p, "yesterday"), 24 * 12 * 3);
	assert_string_equal(p->list.summary, "Mon Nov 23: 864 found");
	assert_int_equal(search(p, "disk monday web1"), 432);
	assert_int_equal(search(p, "2026-11-02 -t web"), 432);
	assert_int_equal(search(p, "Nov 2 !web1"), 432);
	assert_int_equal(search(p, "monday 03:"), 36);
	assert_int_equal(search(p, "\"monday\""), 0);
	p->now += 86400000;
	assert_int_equal(search(p, "today"), 0);
	p->now = NOW;
	assert_int_equal(search(p, "today"), 86 * 3);
}

static void the_note_of_a_cut_list_leads_to_each_row_once(void **state)
{
	struct place *p = *state;
	CLEANUP_FREE bool *seen = xcalloc(CHANGES + 1, sizeof *seen);
	size_t count = 0;

	for (char filter[128] = "trouble";;) {
		count += search(p, filter);
		for (size_t i = 0; i < p->list.row_count; i++) {
			long id = strtol(p->list.rows[i].key, NULL, 10);

			assert_false(seen[id]);
			seen[id] = true;
		}
		if (!*p->list.cut)
			break;
		snprintf(filter, sizeof filter, "trouble %s", strstr(p->list.cut, "before "));
	}
	assert_int_equal(count, CHANGES);
}

static void a_search_follows_the_store_and_keeps_its_rows_meanwhile(void **state)
{
	struct place *p = *state;

	assert_int_equal(search(p, "12345;"), 1);
	OK(p, db_script(p->db,
		      "INSERT INTO event VALUES(1, 'nas', 'logins', 1795504000000, 'login 12345;')",
		      &p->e));
	do {
		refill(p);
		assert_true(p->list.row_count >= 1);
	} while (p->list.searching);
	assert_int_equal(p->list.row_count, 2);
	assert_string_equal(p->list.rows[0].status, "nas reports: login 12345;");
}

static void the_list_says_what_it_could_not_search(void **state)
{
	struct place *p = *state;

	OK(p, db_script(p->db, "DELETE FROM transition WHERE id=1", &p->e));
	assert_int_equal(search(p, "2026-01-01"), 0);
	assert_non_null(strstr(p->list.cut, "have expired"));
	OK(p, db_script(p->db, "UPDATE log SET paths=NULL WHERE pos=1499", &p->e));
	assert_int_equal(search(p, "file-1499"), 0);
	assert_non_null(strstr(p->list.cut, "still being listed"));
	OK(p, db_script(p->db, "DROP TABLE proposal", &p->e));
	assert_int_equal(search(p, "wish"), 0);
	assert_non_null(strstr(p->list.cut, "cannot be read"));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	const struct CMUnitTest tests[] = {TEST(a_filter_finds_what_is_not_loaded),
		TEST(each_part_of_a_row_is_found), TEST(days_go_together_with_words),
		TEST(the_note_of_a_cut_list_leads_to_each_row_once),
		TEST(a_search_follows_the_store_and_keeps_its_rows_meanwhile),
		TEST(the_list_says_what_it_could_not_search)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
