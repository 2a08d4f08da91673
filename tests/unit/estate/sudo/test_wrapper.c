/* The installer and the gate with the real sudo, in a mount namespace with sudoers files of its
 * own. */
#include "config.h"

#include <sched.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/mem.h"
#include "estate/check/check.h"
#include "estate/fleet/fleet.h"
#include "estate/sudo/install.h"
#include "estate/sudo/sudoers.h"
#include "estate/sudo/wrapper.h"

#define HOST(more) "estate: e\nhosts:\n  h: {address: a, read: nobody, apply: nobody, " more "}\n"
/* This check gives the login a line for ALLOWED. */
#define CHECK                                                                                      \
	"title: t\nabout: a\napplies: {tags: [x]}\nparams: {word: {type: text, help: h}}\n"        \
	"commands: {a: {argv: [/usr/bin/echo, '{word}'], sudo: true, read: lines}}\nfacts: .\n"    \
	"rules: [{when: 'false', state: warn, say: .}]\nok: .\n"
#define LINES HOST("tags: [x], params: {word: x}")
#define ALLOWED "/usr/bin/echo|x"
#define ALLOW_ALL "umask 227; echo 'nobody ALL=NOPASSWD: ALL' >/etc/sudoers.d/all"

static char said[4096];

static int sh_as(const char *user, const char *script)
{
	const char *const argv[] = {"/usr/bin/setpriv", "--reuid", user, "/usr/bin/env",
		"HOME=/var/lib", "/bin/sh", "-c", script, NULL};
	struct child_result r;
	struct err e;
	int status;

	if (child_run(&r, &(struct child_spec){.argv = argv, .dir = "/"}, &e))
		fail_msg("%s", e.msg);
	snprintf(said, sizeof said, "%s%s", buf_str(&r.out), buf_str(&r.err));
	status = r.exit_status;
	child_result_finish(&r);
	return status;
}

static void as_root(const char *script)
{
	if (sh_as("root", script))
		fail_msg("%s: %s", script, said);
}

static struct fleet *fleet_of(const char *text)
{
	struct fleet *f;
	struct err e;

	if (fleet_read(&f, text, strlen(text), "fleet.yml", &e))
		fail_msg("%s", e.msg);
	return f;
}

static int install(const char *fleet)
{
	struct catalogue *c = xcalloc(1, sizeof *c);
	struct fleet *f = fleet_of(fleet);
	struct buf script = {0};
	struct err e;
	int status;

	if (check_read(ARR_ADD(c->checks, c->check_count, c->check_cap), "c", CHECK, strlen(CHECK),
		    "c", NULL, NULL, &e) ||
		sudoers_installer(&script, c, f->hosts, &e))
		fail_msg("%s", e.msg);
	catalogue_free(c);
	status = sh_as("root", buf_str(&script));
	buf_finish(&script);
	fleet_free(f);
	return status;
}

static void expect(
	const char *fleet, const char *words, unsigned flags, int status, const char *text)
{
	struct fleet *f = fleet_of(fleet);
	struct buf script = {0};
	struct strs argv = {0};

	strs_split(&argv, words, '|');
	sudo_wrapper_define(&script, f->hosts->sudo, f->hosts->name);
	sudo_wrapper_call(&script, &argv, "", flags);
	if (sh_as("nobody", buf_str(&script)) != status || !strstr(said, text))
		fail_msg("%s: %s", words, said);
	strs_finish(&argv);
	buf_finish(&script);
	fleet_free(f);
}

static int untouched_host(void **state)
{
	(void)state;
	if (mount("none", "/etc/sudoers.d", "tmpfs", 0, "mode=755") ||
		mount("none", "/var/lib", "tmpfs", 0, "mode=1777"))
		return -1;
	as_root("umask 227; echo '@includedir /etc/sudoers.d' >/var/lib/sudoers\n"
		"echo 'Defaults !mail_no_user, !syslog, !fqdn' >/etc/sudoers.d/quiet");
	return mount("/var/lib/sudoers", "/etc/sudoers", "none", MS_BIND, NULL);
}

static void only_what_the_stamp_lists_is_tried(void **state)
{
	(void)state;
	expect(LINES, ALLOWED, 0, 1, "older version: run `opsdeck host enrol h`");
	assert_true(sudo_refused(said));
	expect(LINES, "/usr/bin/id", SUDO_FOREIGN, 1, "sudo not called");
	assert_int_equal(install(LINES), 0);
	expect(LINES, "/usr/bin/id", 0, 1, "lack this command");
	expect(LINES, "/usr/no/such", SUDO_FOREIGN, 127, "command not found");
	expect(HOST("sudo: none"), ALLOWED, 0, 1, "enrolled without sudo");
	expect(LINES, ALLOWED, 0, 0, "");
}

static void one_refusal_is_the_last(void **state)
{
	(void)state;
	assert_int_equal(install(LINES), 0);
	expect(LINES, "/usr/bin/id", SUDO_FOREIGN, 1, "sudo: ");
	expect(LINES, ALLOWED, 0, 1, "it has refused");
	expect(LINES, ALLOWED, SUDO_FINISH, 0, "");
	assert_int_equal(install(LINES), 0);
	expect(LINES, ALLOWED, 0, 0, "");
}

static void sudo_all_needs_no_stamp(void **state)
{
	(void)state;
	expect(HOST("sudo: all"), "/usr/bin/id", 0, 1, "sudo: ");
	as_root(ALLOW_ALL);
	expect(HOST("sudo: all"), "/usr/bin/id", 0, 1, "it has refused");
	assert_int_equal(install(HOST("sudo: all")), 0);
	expect(HOST("sudo: all"), "/usr/bin/id", 0, 0, "uid=0");
}

static void a_file_name_is_no_refusal(void **state)
{
	(void)state;
	as_root(ALLOW_ALL);
	expect(HOST("sudo: all"), "/bin/cat|sudo: a password is required", 0, 1, "No such file");
	expect(HOST("sudo: all"), "/usr/bin/id", 0, 0, "uid=0");
}

static void a_broken_set_changes_nothing(void **state)
{
	static const char breaks[] = "umask 227; echo 'not a rule' >/etc/sudoers.d/bad";

	(void)state;
	as_root(breaks);
	assert_int_equal(install(LINES), 1);
	assert_non_null(strstr(said, "/etc/sudoers.d/bad"));
	as_root("[ ! -e " SUDOERS_FILE " ] && [ ! -e " SUDO_STAMP " ] && rm /etc/sudoers.d/bad");
	assert_int_equal(install(LINES), 0);
	as_root(breaks);
	as_root("cp -a /etc/sudoers.d " SUDO_STAMP " /var/lib");
	assert_int_equal(install(HOST("tags: [x], params: {word: y}")), 1);
	as_root("diff -r /etc/sudoers.d /var/lib/sudoers.d && cmp /var/lib/stamp " SUDO_STAMP);
}

#define T(f) cmocka_unit_test_setup(f, untouched_host)

int main(void)
{
	const struct CMUnitTest tests[] = {
		T(only_what_the_stamp_lists_is_tried),
		T(one_refusal_is_the_last),
		T(sudo_all_needs_no_stamp),
		T(a_file_name_is_no_refusal),
		T(a_broken_set_changes_nothing),
	};

	/* sudo looks up the host's name. */
	if (access("/usr/sbin/visudo", X_OK) || unshare(CLONE_NEWNS | CLONE_NEWUTS) ||
		mount("none", "/", "none", MS_REC | MS_PRIVATE, NULL) ||
		sethostname("localhost", strlen("localhost"))) {
		puts("skipped: needs sudo, root and namespaces");
		return 77;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
