#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "cli/import/sshconfig.h"

/* Files that Include finds: "a", "b"; "loop" includes itself twice. */
static int include(
	void *arg, const char *pattern, struct strs *names, struct strs *texts, struct err *e)
{
	static const char *const files[][2] = {{"a", "Host one\n Port 2201\n"},
		{"b", "User bea\nHost two\n HostName two.example.org\n"},
		{"loop", "Include loop loop\n"}};

	(void)arg;
	(void)e;
	for (size_t i = 0; i < sizeof files / sizeof *files; i++)
		if (str_eq(files[i][0], pattern)) {
			strs_add(names, files[i][0]);
			strs_add(texts, files[i][1]);
		}
	return 0;
}

static void finds_names(void **state)
{
	static const struct {
		const char *text, *names;
	} cases[] = {
		{"", ""},
		{"# only\n\n  # comments\n", ""},
		{"Host web1\n", "web1@f:1"},
		{"Host web1 web2 *.lan !bad w?b\n", "web1@f:1 web2@f:1"},
		{"Host Web1\r\n  Port 2222\r\n", "Web1@f:1"},
		{"Host a\nHost a\nHost b # c\n", "a@f:1 b@f:3"},
		{"HOST=a\nhost = \"b\" 'c'\n\thost\td", "a@f:1 b@f:2 c@f:2 d@f:3"},
		{"Host \"a\nHost b\n", "a@f:1 b@f:2"},
		{"Host a\\ b \"c\\\"\" d\\e \\", "a b@f:1 c\"@f:1 d\\e@f:1 \\@f:1"},
		{"Match host x\nHostName y\nHostz w\nHost\nHost a\n", "a@f:5"},
		{"Include a none\nHost x\n Include=b\nHost y\n", "one@a:1 x@f:2 two@b:2 y@f:4"},
		{"[web]\nhost1 ansible_host=x\n", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct strs names = {0}, places = {0};
		struct buf said = {0};
		struct err e = {0};

		if (ssh_config_names(&names, &places, cases[i].text, "f", include, NULL, &e))
			fail_msg("%s: %s", cases[i].text, e.msg);
		for (size_t k = 0; k < names.n; k++)
			buf_addf(&said, "%s%s@%s", k ? " " : "", names.v[k], places.v[k]);
		assert_string_equal(buf_str(&said), cases[i].names);
		buf_finish(&said);
		strs_finish(&names);
		strs_finish(&places);
	}
}

static void is_bounded(void **state)
{
	struct strs names = {0}, places = {0};
	struct buf text = {0};
	struct err e = {0};

	(void)state;
	for (int i = 0; i <= IMPORT_HOSTS_MAX; i++)
		buf_addf(&text, "Host h%d\n", i);
	assert_int_equal(
		ssh_config_names(&names, &places, buf_str(&text), "f", NULL, NULL, &e), -1);
	assert_string_equal(e.msg, "f:5001: cannot import more than 5000 hosts");
	assert_int_equal(
		ssh_config_names(&names, &places, "\nInclude loop", "f", include, NULL, &e), -1);
	assert_string_equal(e.msg, "loop:1: Include is nested deeper than 16: is it a loop?");
	buf_finish(&text);
	strs_finish(&names);
	strs_finish(&places);
}

/* "name address port user", or why it is left out. */
static void takes_what_ssh_prints(void **state)
{
	static const struct {
		const char *name, *answer, *user, *host;
	} cases[] = {
		{"Web1", "host Web1\nuser x\nhostname web1.lan\nport 2222\n", NULL,
			"web1 web1.lan 2222 -"},
		{"a", "hostname [2001:db8::1]\nport 22\n", "max.muster",
			"a 2001:db8::1 22 max.muster"},
		{"a", "hostname b\n", "Max", "a b 22 Max"},
		{"a", "hostname b\n", "CORP\\max", "a b 22 -"},
		{"a", "hostname b\nport 70000\n", NULL, "f:1: a: \"70000\" is not a port"},
		{"a", "hostname b;c\n", NULL, "f:1: a: \"b;c\" is not a name or address"},
		{"-oProxyCommand=x", "", NULL,
			"f:1: \"-oProxyCommand=x\" cannot be a host's name: use a name of a-z, "
			"0-9, '.', '_' and '-'"},
		{"example.org", "hostname example.org\n", "git",
			"f:1: example.org: the login git is for repositories and runs no commands"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct import_hosts f = {0};
		char *said;

		ssh_config_take(&f, cases[i].name, "f:1", cases[i].answer, cases[i].user);
		assert_int_equal(f.n + f.left_out.n, 1);
		said = f.n ? xasprintf("%s %s %d %s", f.v->name, f.v->address, f.v->port,
				     f.v->user ? f.v->user : "-")
			   : xstrdup(f.left_out.v[0]);
		assert_string_equal(said, cases[i].host);
		free(said);
		import_hosts_finish(&f);
	}
}

static void writes_entries_of_fleet_yml(void **state)
{
	struct import_hosts f = {0};
	struct buf out = {0};

	(void)state;
	ssh_config_take(&f, "no", "f:1", "hostname 192.0.2.1\n", NULL);
	ssh_config_take(&f, "10", "f:2",
		"hostname ::1\nport 24\nproxyjump x\x1b[2J\nproxycommand pw=secret nc\n", "max");
	strs_add(&f.v[1].notes, "x\x1b[2J");
	strs_add(&f.v[0].tags, "linux");
	strs_add(&f.v[0].tags, "off");
	import_hosts_write(&out, &f, 2);
	assert_string_equal(buf_str(&out),
		"  \"no\":\n    address: 192.0.2.1\n    labels: [linux, \"off\"]\n"
		"  \"10\":\n"
		"    # x<U+001B>[2J\n"
		"    address: \"::1\"\n    port: 24\n    read: max\n    apply: max\n");
	assert_true(import_host_drop(&f, "no"));
	assert_false(import_host_drop(&f, "no"));
	assert_string_equal(f.v[0].name, "10");
	buf_finish(&out);
	import_hosts_finish(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finds_names),
		cmocka_unit_test(is_bounded),
		cmocka_unit_test(takes_what_ssh_prints),
		cmocka_unit_test(writes_entries_of_fleet_yml),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
