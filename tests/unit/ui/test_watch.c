#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/fleet/fleet.h"
#include "store/write.h"
#include "tests/unit/scratch.h"
#include "ui/app/app.h"
#include "ui/app/watch_store.h"
#include "ui/ui.h"

#define DAY_MS INT64_C(86400000)

struct fixture {
	char *dir;
	struct ui_spec spec;
	struct app *app;
};

/* Every host is stored as ok, but the result of the last one is out of date. */
static void fill(struct store *s, int hosts)
{
	struct check check = {.name = (char *)"disk", .everywhere = true, .every_ms = 60000};
	struct catalogue catalogue = {.checks = &check, .check_count = 1};
	CLEANUP(buf_finish) struct buf yaml = {0};
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;
	int64_t now = clock_wall(clock_system());
	struct err e;

	buf_adds(&yaml, "estate: test\nhosts:\n");
	for (int i = 0; i < hosts; i++)
		buf_addf(&yaml, "  node%d: {address: 192.0.2.1}\n", i);
	assert_int_equal(fleet_read(&fleet, yaml.data, yaml.len, "fleet.yml", &e), 0);
	assert_int_equal(store_put_fleet(s, fleet, &catalogue, NULL, &e), 0);
	assert_int_equal(store_begin(s, &e), 0);
	for (int i = 0; i < hosts; i++) {
		struct finding f = {.host = fleet->hosts[i].name,
			.check = check.name,
			.at_ms = i + 1 < hosts ? now : now - 10 * DAY_MS,
			.every_ms = DAY_MS};

		assert_int_equal(store_put_finding(s, &f, 1, 1, NULL, NULL, 0, &e), 0);
		assert_int_equal(store_put_host(s, f.host, now, NULL, &e), 0);
	}
	assert_int_equal(store_commit(s, &e), 0);
}

static struct app *open_cockpit(void **state, int hosts)
{
	struct fixture *f = *state = xcalloc(1, sizeof *f);
	struct store *s;
	struct err e;

	f->spec.state = f->dir = scratch_new();
	assert_int_equal(store_open(&s, f->dir, clock_system(), &e), 0);
	fill(s, hosts);
	store_close(s);
	return f->app = ui_new(&f->spec, term_memory_new(80, 24), loop_new(clock_system()));
}

static int stop(void **state)
{
	struct fixture *f = *state;
	struct terminal *term = f->app->term;
	struct loop *loop = f->app->loop;

	ui_free(f->app);
	loop_free(loop);
	term->ops->free(term);
	scratch_free(f->dir);
	free(f);
	return 0;
}

static void a_small_fleet_is_read_at_once(void **state)
{
	struct app *a = open_cockpit(state, 100);

	assert_int_equal(a->snap->hosts_pending, 0);
	assert_int_equal(a->snap->states[FINDING_OK], 99);
	assert_int_equal(a->snap->states[FINDING_UNKNOWN], 1);
}

static void a_host_is_not_ok_before_it_is_read(void **state)
{
	struct app *a = open_cockpit(state, 200);

	assert_true(a->snap->hosts_pending > 0);
	assert_int_equal(a->snap->states[FINDING_OK], 200 - a->snap->hosts_pending);
}

static void a_pause_lets_the_first_reading_finish(void **state)
{
	struct app *a = open_cockpit(state, 200);

	watch_pause(a, true);
	watch_resume(a);
	assert_int_equal(a->snap->states[FINDING_OK], 199);
	assert_int_equal(a->snap->states[FINDING_UNKNOWN], 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(a_small_fleet_is_read_at_once, stop),
		cmocka_unit_test_teardown(a_host_is_not_ok_before_it_is_read, stop),
		cmocka_unit_test_teardown(a_pause_lets_the_first_reading_finish, stop),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
