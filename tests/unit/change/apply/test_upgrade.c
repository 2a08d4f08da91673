/* What a package step makes of a host's output. tests/lab/test_packages.sh runs the real apt. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "change/apply/upgrade.h"
#include "estate/proposal/proposal.h"
#include "model/fleet/as_root.h"
#include "model/fleet/package.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))
#define HOST "state web installed 1.0\nexit 0\n"
#define WEB                                                                                        \
	"apt Inst web [1.0] (1:2.0~b+1 Debian:12.5/stable, Debian-Security:12/stable [amd64]) "    \
	"[]\n"
#define KERNEL "apt Inst linux-image-6 (6.1  [amd64])\n"

static char *words[] = {(char[]){"web"}, NULL};
static struct step step = {
	.kind = STEP_PACKAGE, .host = (char[]){"web1"}, .argv = {.v = words, .n = 1}};
static const struct proposal plan = {.steps = &step, .step_count = 1};

static struct target reviewed(const char *out)
{
	struct target t = {0};
	struct err e;

	if (upgrade_review_parse(&t, &step, 0, out, "", &e))
		fail_msg("%s", e.msg);
	return t;
}

/* `want`: part of the error, or NULL for success. */
static void assert_result(int rc, const struct err *e, const char *want)
{
	if (want ? !rc || !strstr(e->msg, want) : rc)
		fail_msg("wanted %s, got %s", want ? want : "success", rc ? e->msg : "success");
}

static void only_named_packages_can_be_proposed(void **state)
{
	static const char *const cases[][2] = {
		{"web", NULL},
		{"web, version: '1:2.0~b+1'", NULL},
		{"sudo", "may not upgrade sudo"},
		{"web-", "Debian package"},
		{"-oX", "Debian package"},
		{"./web.deb", "Debian package"},
		{"web, version: '2*'", "a version"},
		{"web, version: 2.10", "version"},
		{"web, timeout: 1s", "timeout"},
		{"web, host: web1}]\nrollback: [{package: web", "only commands and services"},
	};
	struct host host = {.name = step.host, .packages = step.argv};
	const struct fleet fleet = {.hosts = &host, .host_count = 1};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		char *text = xasprintf(
			"title: t\nreason: r\nsteps: [{package: %s, host: web1}]\n", cases[i][0]);
		struct proposal p;
		struct err e;

		assert_result(proposal_read(&p, text, strlen(text), "p", &e) ||
				      proposal_check(&p, &fleet, NULL, &e),
			&e, cases[i][1]);
		proposal_finish(&p);
		free(text);
	}
}

static void a_review_refuses_what_it_cannot_show(void **state)
{
	static const char *const cases[][2] = {
		{"", "not installed"},
		{HOST, "nothing to upgrade"},
		{HOST WEB "held web\n", "it is held"},
		{"state web installed 1.0\nheld lib\nexit 100\n", "with lib on hold: apt failed"},
		{HOST WEB "broken cron unpacked 3\n", "dpkg --configure -a"},
		{HOST WEB "apt Remv cron [3]\n", "would remove cron"},
		{HOST WEB "apt Inst cron\n", "cannot read"},
		{HOST WEB "apt Inst * (1 x)\n", "cannot read"},
		{HOST WEB "apt Inst cron [*] (1 x)\n", "cannot read"},
		{"state web installed 1.0\nexit 100\napt E: no\napt W: later\n",
			"apt failed: E: no"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct target t;
		struct err e;

		assert_result(
			upgrade_review_parse(&t, &step, 0, cases[i][0], "", &e), &e, cases[i][1]);
	}
}

static void the_simulation_is_bound(void **state)
{
	static const struct {
		const char *out;
		bool same;
	} cases[] = {
		{HOST WEB "lock process 7\nservice a.service\nreboot needed\n", true},
		{HOST WEB KERNEL, false},
		{HOST WEB "offered web 1.0\n", false},
		{HOST WEB "edited /etc/web\n", false},
		{HOST "apt Inst web [1.0] (1:2.0~b+1 elsewhere [amd64])\n", false},
	};
	struct target bound = reviewed(HOST WEB "apt W: https://max:hunter2@archive.example\n");

	(void)state;
	assert_null(strstr(bound.upgrade, "hunter2"));
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct target now = reviewed(cases[i].out);

		assert_int_equal(target_same(&bound, &now, NULL), cases[i].same);
		target_release(&now);
	}
	target_release(&bound);
}

static void only_approved_versions_are_installed(void **state)
{
	static const struct {
		enum upgrade_phase phase;
		bool back;
		const char *out, *want;
	} cases[] = {
		{UPGRADE_SIMULATE, false, "exit 0\n" WEB, NULL},
		{UPGRADE_SIMULATE, false, "exit 0\n", NULL},
		{UPGRADE_SIMULATE, false, "", "apt failed"},
		{UPGRADE_SIMULATE, false, "exit 0\n" WEB KERNEL, "not approved"},
		{UPGRADE_SIMULATE, false, "exit 0\napt Inst web [1.0] (1:2.0 x)\n", "not approved"},
		{UPGRADE_SIMULATE, true, "exit 0\n" WEB, "not approved"},
		{UPGRADE_SIMULATE, true, "exit 0\n", "no longer has web 1.0"},
		{UPGRADE_INSTALL, false, "exit 0\nstate web installed 1:2.0~b+1\n", NULL},
		{UPGRADE_INSTALL, false, HOST, "web is 1.0 instead of"},
		{UPGRADE_PROBE, true, HOST, NULL},
		{UPGRADE_PROBE, true, HOST "state lib unpacked 2\n", "not finished"},
	};
	struct target t = reviewed(HOST WEB);

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		const struct upgrade u = {.plan = &plan,
			.targets = &t,
			.phase = cases[i].phase,
			.back = cases[i].back};
		struct err e;

		assert_result(upgrade_judge(&u, 0, cases[i].out, "", &e), &e, cases[i].want);
	}
	target_release(&t);
}

static void the_report_says_what_is_left(void **state)
{
	static const char out[] = HOST "state linux-image-6 installed 6.1\nstopped a.service\n";
	struct target t = reviewed(HOST WEB KERNEL);
	struct upgrade u = {.plan = &plan, .targets = &t};
	struct buf text = {0};

	(void)state;
	upgrade_report(&text, &u, out);
	assert_non_null(
		strstr(buf_str(&text), "A REBOOT IS NEEDED\na.service IS NO LONGER RUNNING"));
	u.back = true;
	upgrade_report(&text, &u, out);
	assert_non_null(
		strstr(buf_str(&text), "web is 1.0\nlinux-image-6 is 6.1 (NOT ROLLED BACK)"));
	buf_reset(&text);
	upgrade_versions(&text, &t);
	assert_string_equal(buf_str(&text), "web 1.0 → 1:2.0~b+1");
	buf_finish(&text);
	target_release(&t);
}

static void other_uses_of_env_stay_as_good_as_root(void **state)
{
	struct strs argv = {0};
	char *line;

	(void)state;
	package_argv(&argv, "web", PACKAGE_INSTALL);
	line = strs_join(&argv, " ");
	assert_null(as_root_rule(argv.v[0], strchr(line, ' ') + 1));
	line[strlen(line) - 1] = '*';
	assert_non_null(as_root_rule(argv.v[0], strchr(line, ' ') + 1));
	assert_non_null(as_root_rule(argv.v[0], "DEBIAN_FRONTEND=noninteractive /bin/sh"));
	assert_non_null(as_root_rule(argv.v[0], NULL));
	free(line);
	strs_finish(&argv);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_named_packages_can_be_proposed),
		cmocka_unit_test(a_review_refuses_what_it_cannot_show),
		cmocka_unit_test(the_simulation_is_bound),
		cmocka_unit_test(only_approved_versions_are_installed),
		cmocka_unit_test(the_report_says_what_is_left),
		cmocka_unit_test(other_uses_of_env_stay_as_good_as_root),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
