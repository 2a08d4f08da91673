/* Which routes a move or a recovery leaves pointing at the old host. */
#include "config.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/mem.h"
#include "model/application.h"
#include "model/finding/values.h"
#include "model/proposal/move.h"
#include "server/change/propose/propose.h"

static void finds_the_upstream_on_the_old_host(void **)
{
	/* The upstreams, the proxy if the backend runs beside it, and the result. */
	static const char *const cases[][3] = {
		{"192.0.2.1:8080", nullptr, "192.0.2.1:8080"},
		{"old:8080", nullptr, "old:8080"},
		{"old.lan:8080", nullptr, "old.lan:8080"},
		{"app:8080,old:8080", "caddy", "old:8080"},
		{"app:8080", "caddy", nullptr},
		{"192.0.2.2:8080", nullptr, nullptr},
		{"localhost:8080", nullptr, nullptr},
		{"old:80", nullptr, nullptr},
		{"/run/app.sock", nullptr, nullptr},
	};
	struct host hosts[] = {
		{.name = (char[]){"old"}, .address = (char[]){"192.0.2.1"}},
		{.name = (char[]){"other"}, .address = (char[]){"192.0.2.2"}},
	};
	const struct fleet fleet = {.hosts = hosts, .host_count = 2};
	CLEANUP(strs_finish) struct strs ports = {};

	strs_add(&ports, "8080/tcp");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(buf_finish) struct buf values = {};
		CLEANUP_FREE char *found = nullptr;

		values_add(&values, VALUE_UPSTREAM, NAN, cases[i][0]);
		values_add(&values, VALUE_PROXY, NAN, cases[i][1]);
		found = route_upstream_on(values.data, &fleet, "old", &ports);
		assert_string_equal(found ? found : "", cases[i][2] ? cases[i][2] : "");
	}
}

static bool is_edited(const char *host, const char *old, const char *new)
{
	CLEANUP_FREE char *name = xstrdup(host), *before = xstrdup(old), *after = xstrdup(new);
	const struct proposal p = {
		.steps = &(struct step){.host = name, .content = after}, .step_count = 1};

	return route_is_edited(&p, &(struct target){.content = before}, "web1", "wiki", "old:80");
}

static void knows_a_route_that_the_plan_edits(void **)
{
	assert_true(is_edited("web1", "wiki { old:80 }", "wiki { new:80 }"));
	assert_false(is_edited("web2", "wiki { old:80 }", "wiki { new:80 }"));
	assert_false(is_edited("web1", "shop { old:80 }", "shop { new:80 }"));
	assert_false(is_edited("web1", "wiki { old:80 }", "wiki { gzip; old:80 }"));
	assert_false(is_edited("web1", nullptr, "link to the wiki"));
}

static void a_move_has_no_revert_even_with_its_route(void **)
{
	struct step steps[] = {
		{.type = (char[]){TYPE_FILE}},
		{.type = (char[]){TYPE_COMPOSE}, .verb = (char[]){"leave"}},
	};
	struct change c = {.p = {.steps = steps, .step_count = 1},
		.row.binding.targets = (struct target[2]){{.revertible = true}}};

	assert_true(revert_is_possible(&c));
	c.p.step_count = 2;
	assert_false(revert_is_possible(&c));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finds_the_upstream_on_the_old_host),
		cmocka_unit_test(knows_a_route_that_the_plan_edits),
		cmocka_unit_test(a_move_has_no_revert_even_with_its_route),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
