#include "config.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "model/table.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))
#define NOW 1780000000 /* 20:26 UTC */
#define NOW_MS (NOW * INT64_C(1000))
#define DAY 86400
#define FACTS_MAX 4

#define COLUMN(table, called, at, ...)                                                             \
	{                                                                                          \
		.view = (char *)table, .name = (char *)called, .position = at, __VA_ARGS__         \
	}
#define CHECK(called, table, own)                                                                  \
	{                                                                                          \
		.name = (char *)called, .view = (char *)table, .columns = {                        \
			.v = own,                                                                  \
			.n = COUNT(own)                                                            \
		}                                                                                  \
	}

static struct column of_vms[] = {COLUMN("vms", "size", 20, .unit = UNIT_BYTES)};
static struct column of_ha[] = {COLUMN("vms", "size", 20, .unit = UNIT_BYTES)};
static struct column of_dumps[] = {COLUMN("vms", "dump", 10, .unit = UNIT_TEXT)};
static struct column of_apt[] = {COLUMN("updates", "due", 10, .of_host = true)};

enum { VMS, HA, DUMPS, APT, SNAP };
static struct snap_check checks[] = {
	[VMS] = CHECK("vms", "vms", of_vms),
	[HA] = CHECK("ha", "vms", of_ha),
	[DUMPS] = CHECK("dumps", "backups", of_dumps),
	[APT] = CHECK("apt", "updates", of_apt),
	[SNAP] = CHECK("snap", "updates", of_apt),
};

/* A finding with one item, or with none if `item` is NULL. Those of a host stand together. */
struct fact {
	const char *host;
	int check;
	const char *item;
	enum finding_state state;
	const char *values;
	bool stale;
	unsigned char rules_fired;
};

struct world {
	struct snapshot snap;
	struct snap_host hosts[FACTS_MAX];
	struct finding findings[FACTS_MAX];
	struct finding_item items[FACTS_MAX];
	const struct snap_check *check_of[FACTS_MAX];
};

static void world_init(struct world *w, const struct fact *facts)
{
	static struct snap_site sites[] = {{.name = (char *)"far"}, {.name = (char *)"home"}};
	struct snapshot *s = &w->snap;

	*s = (struct snapshot){.sites = sites,
		.site_count = COUNT(sites),
		.hosts = w->hosts,
		.findings = w->findings,
		.check_of = w->check_of,
		.checks = checks,
		.check_count = COUNT(checks)};
	for (size_t i = 0; i < FACTS_MAX && facts[i].host; i++, s->finding_count++) {
		const struct fact *f = &facts[i];

		if (!i || !str_eq(f->host, f[-1].host))
			w->hosts[s->host_count++] =
				(struct snap_host){.name = (char *)f->host, .first_finding = i};
		w->hosts[s->host_count - 1].finding_count++;
		w->check_of[i] = &checks[f->check];
		w->items[i] = (struct finding_item){
			.name = (char *)f->item, .state = f->state, .values = (char *)f->values};
		w->findings[i] = (struct finding){.host = (char *)f->host,
			.check = checks[f->check].name,
			.state = f->state,
			.rules_fired = f->rules_fired,
			.items = &w->items[i],
			.item_count = f->item != NULL,
			.values = f->item ? NULL : (char *)f->values,
			.at_ms = f->stale ? NOW_MS - DAY * 1000 : NOW_MS,
			.every_ms = 60000};
	}
}

/* Write "HOST ITEM STATE COLUMN=VALUE...;" for each row. */
static void describe(struct buf *out, const struct table *t)
{
	for (size_t i = 0; i < t->row_count; i++) {
		const struct table_part *row = t->rows[i];
		const struct snap_host *host = snapshot_host(t->snap, row->finding->host);

		buf_addf(out, "%s %s %s", host->name, row->item ? row->item->name : "-",
			finding_state_name(table_part_state(row)));
		for (size_t k = 0; k < t->column_count; k++) {
			struct value v;

			if (!table_value(&v, row, host, t->columns[k], t->snap, NOW_MS).finding)
				continue;
			buf_addf(out, " %s=", t->columns[k]->name);
			table_format(out, t->columns[k]->unit, &v, NOW_MS);
		}
		buf_addc(out, ';');
	}
}

static void expect_rows(
	const char *view, const char *host, const char *want, const struct fact *facts)
{
	CLEANUP(buf_finish) struct buf got = {0};
	struct table t = {0};
	struct world w;

	world_init(&w, facts);
	table_build(&t, &w.snap, view, host, NOW_MS);
	describe(&got, &t);
	table_finish(&t);
	assert_string_equal(buf_str(&got), want);
}

#define ROWS(view, host, want, ...)                                                                \
	expect_rows(view, host, want, (const struct fact[FACTS_MAX]){__VA_ARGS__})
#define FRESH(host, check, item, state, values)                                                    \
	{                                                                                          \
		host, check, item, FINDING_##state, values, false, 0                               \
	}
#define STALE(host, check, item, state, values)                                                    \
	{                                                                                          \
		host, check, item, FINDING_##state, values, true, 0                                \
	}
#define ID(id) "id\t\t" id "\n"
#define SIZE(n) "size\t" #n "\t\n"

static void an_id_joins_nothing_across_sites(void **state)
{
	(void)state;
	ROWS("vms", NULL, "far/a web ok;home/b web crit;", FRESH("far/a", VMS, "web", OK, ID("1")),
		FRESH("home/a", VMS, "web", OK, ID("1")),
		FRESH("home/b", VMS, "web", CRIT, ID("1")));
}

static void the_worst_part_speaks_for_a_row(void **state)
{
	(void)state;
	ROWS("vms", NULL, "b vm:1 crit size=5B;", FRESH("a", VMS, "web", OK, ID("1") SIZE(5)),
		FRESH("b", HA, "vm:1", CRIT, ID("1")), FRESH("b", VMS, "web", WARN, ID("1")));
	ROWS("vms", NULL, "b web warn size=7B;", FRESH("a", VMS, "web", OK, ID("1") SIZE(5)),
		FRESH("b", VMS, "web", WARN, ID("1") SIZE(7)));
}

static void only_equal_ids_are_joined(void **state)
{
	(void)state;
	ROWS("vms", NULL, "a web ok;b web ok;", FRESH("a", VMS, "web", OK, NULL),
		FRESH("b", VMS, "web", OK, NULL));
	ROWS("vms", NULL, "a web ok;b web ok;c web ok;", FRESH("a", VMS, "web", OK, ID("10")),
		FRESH("b", VMS, "web", OK, ID("1")), FRESH("c", VMS, "web", OK, ID("2")));
}

static void an_ambiguous_id_joins_nothing(void **state)
{
	(void)state;
	ROWS("vms", NULL, "a web ok;b db crit size=7B;", FRESH("a", VMS, "web", OK, ID("1")),
		FRESH("a", DUMPS, "1", OK, ID("1") "dump\t\tgood\n"),
		FRESH("b", VMS, "db", CRIT, ID("1") SIZE(7)));
}

static void an_old_result_gives_way_only_to_the_same_check(void **state)
{
	(void)state;
	ROWS("vms", NULL, "b web ok size=7B;", STALE("a", VMS, "web", CRIT, ID("1") SIZE(5)),
		FRESH("b", VMS, "web", OK, ID("1") SIZE(7)));
	ROWS("vms", NULL, "a vm:1 crit;", STALE("a", HA, "vm:1", CRIT, ID("1")),
		FRESH("b", VMS, "web", OK, ID("1")));
}

static void another_table_lends_values_but_no_rows(void **state)
{
	(void)state;
	ROWS("vms", NULL, "a web ok dump=late size=5B;",
		FRESH("a", VMS, "web", OK, ID("1") SIZE(5)),
		FRESH("b", DUMPS, "1", CRIT, ID("1") "dump\t\tlate\n"),
		FRESH("c", DUMPS, "2", CRIT, ID("2") "dump\t\tlate\n"));
	/* It lends only what it declares for this table. */
	ROWS("vms", NULL, "a web ok;", FRESH("a", VMS, "web", OK, ID("1")),
		FRESH("b", DUMPS, "1", OK, ID("1") SIZE(9)));
}

static void a_host_sees_the_rows_that_it_has_a_part_in(void **state)
{
	(void)state;
	ROWS("vms", "a", "b web crit;", FRESH("a", VMS, "web", OK, ID("1")),
		FRESH("b", VMS, "web", CRIT, ID("1")), FRESH("c", VMS, "db", OK, ID("2")));
}

static void a_finding_without_items_has_a_row(void **state)
{
	(void)state;
	ROWS("vms", NULL, "a - unknown;b web ok;", FRESH("a", VMS, NULL, UNKNOWN, NULL),
		FRESH("b", VMS, "web", OK, ID("1")));
}

static void a_rule_has_a_row_unless_an_item_repeats_it(void **state)
{
	(void)state;
	ROWS("vms", NULL, "a - crit;a web crit;", {"a", VMS, "web", FINDING_CRIT, NULL, false, 1});
	ROWS("vms", NULL, "a web crit;",
		{"a", VMS, "web", FINDING_CRIT, "in_summary\t1\t\n", false, 1});
	ROWS("vms", NULL, "a - crit;a web crit;",
		{"a", VMS, "web", FINDING_CRIT, "in_summary\t1\t\n", false, 2});
}

static void a_table_of_hosts_shows_the_worst_finding(void **state)
{
	(void)state;
	ROWS("updates", NULL, "a - warn due=9;b - ok due=0;",
		FRESH("a", APT, NULL, OK, "due\t1\t\n"), FRESH("a", SNAP, NULL, WARN, "due\t9\t\n"),
		FRESH("b", APT, NULL, OK, "due\t0\t\n"));
}

static void names_only_tables_in_use(void **state)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *all = NULL;
	struct world w;

	(void)state;
	world_init(&w, (const struct fact[FACTS_MAX]){FRESH("a", DUMPS, "1", OK, NULL)});
	table_names(&names, &w.snap);
	all = strs_join(&names, " ");
	assert_string_equal(all, "backups vms");
	assert_true(table_exists(&w.snap, "updates"));
	assert_false(table_exists(&w.snap, "update"));
}

static void values_that_are_not_known_stay_empty(void **state)
{
	static const char *const empty[] = {NULL, "", "a", "a\t", "a\t\t\n5", "aa\t1\t\n",
		"b\t\ta\t1\n", "a\tnan\t\n", "a\t1e999\t\n"};
	CLEANUP(buf_finish) struct buf values = {0};
	struct value v;

	(void)state;
	for (size_t i = 0; i < COUNT(empty); i++)
		assert_false(values_get(empty[i], "a", &v));
	values_add(&values, "a", NAN, "");
	values_add(&values, "b", INFINITY, NULL);
	values_add(&values, "c", 0, NULL);
	assert_string_equal(buf_str(&values), "c\t0\t\n");
}

static void formats_each_unit(void **state)
{
	static const struct {
		enum column_unit unit;
		double number;
		const char *text, *want;
	} cases[] = {
		{UNIT_NUMBER, 1234567, "", "1234567"},
		{UNIT_NUMBER, 0.12345, "", "0.123"},
		{UNIT_NUMBER, 1234.56, "", "1235"},
		{UNIT_NUMBER, NAN, "", ""},
		{UNIT_BYTES, 999, "", "999B"},
		{UNIT_BYTES, 1000, "", "1.0K"},
		{UNIT_BYTES, 1.2e9, "", "1.1G"},
		{UNIT_BYTES, 1e308, "", "8.88e+292P"},
		{UNIT_RATIO, 0.87, "/srv", "87% /srv"},
		{UNIT_RATIO, 1e300, "", "1e+302%"},
		{UNIT_SECONDS, -7200, "", "-2h"},
		{UNIT_CELSIUS, 41.26, "", "41.3 C"},
		{UNIT_TIME, NOW - 7 * 3600, "", "7h"},
		{UNIT_TIME, NOW + 7 * 3600, "", "in 7h"},
		{UNIT_TIME, NAN, "never", "never"},
		{UNIT_DEADLINE, NOW + 17 * DAY, "", "in 17d"},
		{UNIT_DEADLINE, NOW - 3 * DAY, "", "3d ago"},
		{UNIT_DAYS, NAN, "1780000000 1779827200 1778876800", "■··········■·■"},
		{UNIT_DAYS, NAN, "1778790400 1780086400 nan -1 1e308", "··············"},
		{UNIT_DAYS, NAN, "never", "never"},
	};
	int bad = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		CLEANUP(buf_finish) struct buf got = {0};
		const struct value v = {.number = cases[i].number,
			.text = cases[i].text,
			.len = strlen(cases[i].text)};

		table_format(&got, cases[i].unit, &v, NOW_MS);
		if (!str_eq(buf_str(&got), cases[i].want))
			print_error("gave: %s\nwant: %s\n", buf_str(&got), cases[i].want), bad++;
	}
	assert_int_equal(bad, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_worst_part_speaks_for_a_row),
		cmocka_unit_test(only_equal_ids_are_joined),
		cmocka_unit_test(an_ambiguous_id_joins_nothing),
		cmocka_unit_test(an_id_joins_nothing_across_sites),
		cmocka_unit_test(an_old_result_gives_way_only_to_the_same_check),
		cmocka_unit_test(another_table_lends_values_but_no_rows),
		cmocka_unit_test(a_host_sees_the_rows_that_it_has_a_part_in),
		cmocka_unit_test(a_finding_without_items_has_a_row),
		cmocka_unit_test(a_rule_has_a_row_unless_an_item_repeats_it),
		cmocka_unit_test(a_table_of_hosts_shows_the_worst_finding),
		cmocka_unit_test(names_only_tables_in_use),
		cmocka_unit_test(values_that_are_not_known_stay_empty),
		cmocka_unit_test(formats_each_unit),
	};

	setenv("TZ", "UTC0", 1);
	tzset();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
