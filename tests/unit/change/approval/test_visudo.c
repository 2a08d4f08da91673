/* A change of sudoers is tried before it can be approved: with the host's files as tar gives them,
 * and the real visudo.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "change/approval/review.h"
#include "port/transport.h"
#include "tests/unit/scratch.h"

/* A host whose /etc is a folder of ours. */
struct world {
	struct transport transport; /* first: start() gets it */
	char *etc;
	struct loop *loop;
	struct host host;
	struct fleet fleet;
	struct proposal plan;
	transport_done_fn *fn;
	void *arg;
	struct err error;
	size_t warnings;
};

static void send_archive(void *arg)
{
	struct world *w = arg;
	const char *argv[] = {
		"/usr/bin/tar", "-cf", "-", "-C", w->etc, "sudoers", "sudoers.d", NULL};
	struct child_result tar;
	struct transport_result r = {.ended = true, .started = true};
	struct err e;

	assert_int_equal(
		child_run(&tar,
			&(struct child_spec){.argv = argv, .out_max = 1 << 20, .err_max = 4096},
			&e),
		0);
	r.out = tar.out;
	r.err = tar.err;
	r.exit_status = tar.exit_status;
	w->fn(w->arg, &r);
	buf_finish(&r.out);
	buf_finish(&r.err);
}

static struct transport_run *start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct world *w = (struct world *)t;

	assert_non_null(strstr(spec->script, "-C /etc sudoers sudoers.d"));
	w->fn = fn;
	w->arg = arg;
	loop_timer_add(w->loop, 0, send_archive, w);
	return NULL;
}

static int set_up(void **state)
{
	static const struct transport_ops ops = {.start = start};
	struct world *w = xcalloc(1, sizeof *w);

	w->transport.ops = &ops;
	w->etc = scratch_new();
	w->loop = loop_new(clock_system());
	w->host = (struct host){.name = xstrdup("web1"), .transport = TRANSPORT_LOCAL};
	w->fleet = (struct fleet){.hosts = &w->host, .host_count = 1};
	strs_add(&w->plan.hosts, "web1");
	scratch_write(w->etc, "sudoers", "root ALL=(ALL:ALL) ALL\n@includedir /etc/sudoers.d\n");
	scratch_write(w->etc, "sudoers.d/zz-opsdeck",
		"opsdeck-read ALL=(root) NOPASSWD: /usr/bin/id \"\"\n");
	*state = w;
	return 0;
}

static int tear_down(void **state)
{
	struct world *w = *state;

	proposal_finish(&w->plan);
	host_finish(&w->host);
	loop_free(w->loop);
	scratch_free(w->etc);
	free(w);
	return 0;
}

static void on_tried(void *arg, const struct strs *warnings, const struct err *e)
{
	struct world *w = arg;

	w->warnings = warnings->n;
	w->error = e ? *e : (struct err){0};
	loop_stop(w->loop);
}

/* Try a plan that writes this file on the host. */
static void try(struct world *w, const char *path, const char *content)
{
	struct transport *transports[TRANSPORT_KIND_COUNT] = {[TRANSPORT_LOCAL] = &w->transport};
	const struct apply_env env = {.loop = w->loop,
		.clock = clock_system(),
		.transports = transports,
		.fleet = &w->fleet,
		.plan = &w->plan,
		.root = true};
	struct step *s = ARR_ADD(w->plan.steps, w->plan.step_count, w->plan.step_cap);

	*s = (struct step){.kind = STEP_FILE,
		.host = xstrdup("web1"),
		.path = xstrdup(path),
		.content = xstrdup(content),
		.content_len = strlen(content)};
	assert_true(sudoers_try_start(&env, on_tried, w));
	loop_run(w->loop);
}

static void expect(const struct world *w, const char *text)
{
	if (!strstr(w->error.msg, text))
		fail_msg("expected \"%s\" in \"%s\"", text, w->error.msg);
}

static void a_good_drop_in_passes(void **state)
{
	try(*state, "/etc/sudoers.d/luna", "luna ALL=(root) NOPASSWD: /usr/bin/id \"\"\n");
	expect(*state, "");
	assert_int_equal(((struct world *)*state)->error.code, 0);
}

static void what_visudo_refuses_is_refused(void **state)
{
	if (access("/usr/sbin/visudo", X_OK)) {
		print_message("skipped: there is no visudo\n");
		skip();
	}
	try(*state, "/etc/sudoers.d/luna", "luna ALL=(root NOPASSWD\n");
	expect(*state, "does not parse: /etc/sudoers.d/luna:1");
}

/* Each file is right alone. */
static void an_alias_defined_twice_is_refused(void **state)
{
	struct world *w = *state;

	if (access("/usr/sbin/visudo", X_OK)) {
		print_message("skipped: there is no visudo\n");
		skip();
	}
	scratch_write(w->etc, "sudoers.d/a", "Cmnd_Alias WEB = /usr/bin/id\n");
	try(w, "/etc/sudoers.d/luna", "Cmnd_Alias WEB = /usr/bin/true\n");
	expect(w, "does not parse");
}

static void nothing_is_read_after_our_own_file(void **state)
{
	try(*state, "/etc/sudoers.d/zzz", "luna ALL=(root) NOPASSWD: /usr/bin/id \"\"\n");
	expect(*state, "/etc/sudoers.d/zzz is read after zz-opsdeck");
}

static void a_later_file_on_the_host_counts_too(void **state)
{
	struct world *w = *state;

	scratch_write(w->etc, "sudoers.d/zzz", "ALL ALL=(ALL) !ALL\n");
	try(w, "/etc/sudoers.d/luna", "luna ALL=(root) NOPASSWD: /usr/bin/id \"\"\n");
	expect(w, "/etc/sudoers.d/zzz is read after zz-opsdeck");
}

static void our_own_file_is_left_alone(void **state)
{
	try(*state, "/etc/sudoers.d/zz-opsdeck", "");
	expect(*state, "use `opsdeck host enrol`");
}

static void no_rule_follows_the_drop_ins(void **state)
{
	try(*state, "/etc/sudoers", "@includedir /etc/sudoers.d\nALL ALL=(ALL) !ALL\n");
	expect(*state, "must end with `@includedir /etc/sudoers.d`");
}

static void a_file_that_sudo_ignores_is_refused(void **state)
{
	try(*state, "/etc/sudoers.d/luna.conf", "luna ALL=(root) NOPASSWD: /usr/bin/id \"\"\n");
	expect(*state, "sudo ignores drop-ins");
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_good_drop_in_passes),
		TEST(what_visudo_refuses_is_refused),
		TEST(an_alias_defined_twice_is_refused),
		TEST(nothing_is_read_after_our_own_file),
		TEST(a_later_file_on_the_host_counts_too),
		TEST(our_own_file_is_left_alone),
		TEST(no_rule_follows_the_drop_ins),
		TEST(a_file_that_sudo_ignores_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
