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
#include "cli/import/ansible.h"

#define LIST(hostvars, groups) "{\"_meta\": {\"hostvars\": {" hostvars "}}, " groups "}"

/* "name address port user tags" of each, then its notes and what was left out. */
static char *read_list(const char *text)
{
	struct import_hosts f = {0};
	struct buf said = {0};
	struct err e = {0};

	if (ansible_hosts(&f, text, strlen(text), "inv", &(struct ansible_defaults){0}, &e))
		buf_addf(&said, "error %s", e.msg);
	for (size_t i = 0; i < f.n; i++) {
		char *tags = strs_join(&f.v[i].tags, ",");

		buf_addf(&said, "%s %s %d %s %s\n", f.v[i].name, f.v[i].address, f.v[i].port,
			f.v[i].user ? f.v[i].user : "-", tags);
		free(tags);
		for (size_t k = 0; k < f.v[i].notes.n; k++)
			buf_addf(&said, "  %s\n", f.v[i].notes.v[k]);
	}
	for (size_t i = 0; i < f.left_out.n; i++)
		buf_addf(&said, "left out: %s\n", f.left_out.v[i]);
	import_hosts_finish(&f);
	return buf_take(&said);
}

static void expect(const char *text, const char *wanted)
{
	char *said = read_list(text);

	assert_string_equal(said, wanted);
	free(said);
}

static void lines_before_the_json_are_skipped(void **state)
{
	static const char text[] = "\xEF\xBB\xBFUsing ansible.cfg as config file\r\n" LIST(
		"\"a\": {\"ansible_host\": \"new\", \"ansible_ssh_host\": \"old\"}", "\"all\": {}");

	(void)state;
	assert_true(ansible_is_list(text));
	expect(text, "a old 22 - \n");
}

/* What ansible-core 2.14 printed for an inventory with groups below groups, and variables in
 * group_vars and host_vars. 2.19 adds `profile` to _meta. */
static void reads_what_ansible_prints(void **state)
{
	static const char text[] =
		"{\n    \"_meta\": {\n        \"hostvars\": {\n"
		"            \"db1.example.org\": {\n"
		"                \"ansible_port\": 2222,\n"
		"                \"db_password\": \"secret\"\n            },\n"
		"            \"www2\": {\n"
		"                \"ansible_host\": \"192.0.2.7\",\n"
		"                \"ansible_port\": \"2022\",\n"
		"                \"ansible_user\": \"max.muster\"\n            }\n        },\n"
		"        \"profile\": \"inventory_legacy\"\n    },\n"
		"    \"all\": {\n        \"children\": [\n            \"ungrouped\",\n"
		"            \"Prod\"\n        ]\n    },\n"
		"    \"Prod\": {\n        \"children\": [\n            \"web\",\n"
		"            \"db\"\n        ]\n    },\n"
		"    \"db\": {\n        \"hosts\": [\n            \"db1.example.org\"\n        ]\n"
		"    },\n"
		"    \"ungrouped\": {\n        \"hosts\": [\n            \"alone\"\n        ]\n"
		"    },\n"
		"    \"web\": {\n        \"hosts\": [\n            \"www2\",\n"
		"            \"www1\"\n        ]\n    }\n}\n";

	(void)state;
	assert_true(ansible_is_list(text));
	expect(text, "alone alone 22 - \n"
		     "db1.example.org db1.example.org 2222 - prod,db\n"
		     "www1 www1 22 - prod,web\n"
		     "www2 192.0.2.7 2022 max.muster prod,web\n");
}

static void says_what_is_not_taken_over(void **state)
{
	(void)state;
	expect(LIST("\"a\": {\"ansible_host\": \"{{ ip }}\", \"ansible_user\": "
		    "{\"__ansible_vault\": \"x\"}, \"ansible_ssh_common_args\": \"-o x=secret\"}",
		       "\"my group\": {\"hosts\": [\"a\"]}, \"web\": {\"hosts\": [\"a\", 5]}, "
		       "\"WEB\": {\"hosts\": [\"a\"]}"),
		"a a 22 - web\n"
		"  ansible_host is a template and was not imported\n"
		"  ansible_user is encrypted and was not imported\n"
		"  Ansible's arguments for ssh are not imported\n"
		"left out: inv: the group \"my group\" cannot be a tag\n");
	expect(LIST("\"here\": {\"ansible_connection\": \"local\"}, \"win\": "
		    "{\"ansible_connection\": \"winrm\"}, \"p\": {\"ansible_port\": -1}, "
		    "\"s\": {\"ansible_connection\": \"ansible.builtin.ssh\"}",
		       "\"x\": {\"hosts\": [\"localhost\", \"-oProxyCommand=x\", \"a\\nb\"]}"),
		"s s 22 - \n"
		"left out: inv: \"-oProxyCommand=x\" cannot be a host's name: use a name of a-z, "
		"0-9, '.', '_' and '-'\n"
		"left out: inv: \"a\nb\" cannot be a host's name: use a name of a-z, 0-9, '.', '_' "
		"and '-'\n"
		"left out: inv: here: it is this machine\n"
		"left out: inv: localhost: it is this machine\n"
		"left out: inv: p: \"-1\" is not a port\n"
		"left out: inv: win: Ansible does not reach it by SSH\n");
}

static void refuses_what_is_no_list(void **state)
{
	(void)state;
	assert_false(ansible_is_list("[web]\nw1\n"));
	assert_false(ansible_is_list("{\"all\": {\"hosts\": {\"a\": {}}}}"));
	expect("{\"_meta\": {\"hostvars\": {\"a\": \"secret\" \"b\"}}}",
		"error inv is not what `ansible-inventory --list` prints: it is not JSON");
	expect("[]", "error inv is not what `ansible-inventory --list` prints: _meta.hostvars is "
		     "missing");
	expect(LIST("", "\"w\": {\"hosts\": [\"a\"], \"vars\": {\"ansible_port\": 1}}"),
		"error inv: the variables of the group \"w\" are separate from its hosts: use "
		"`ansible-inventory --list` without --export");
}

/* Groups in a loop end; too many groups or hosts are refused. */
static void is_bounded(void **state)
{
	struct buf text = {0};

	(void)state;
	expect(LIST("", "\"a\": {\"children\": [\"b\", \"none\"]}, \"b\": {\"children\": [\"a\"], "
			"\"hosts\": [\"h\"]}"),
		"h h 22 - a,b\n");
	buf_adds(&text, "{\"_meta\": {\"hostvars\": {}}, \"w\": {\"hosts\": [\"h\"");
	for (int i = 0; i < IMPORT_HOSTS_MAX; i++)
		buf_addf(&text, ", \"h%d\"", i);
	buf_adds(&text, "]}}");
	expect(buf_str(&text), "error inv: cannot import more than 5000 hosts");
	buf_reset(&text);
	buf_adds(&text, "{\"_meta\": {\"hostvars\": {}}");
	for (int i = 0; i < 1000; i++)
		buf_addf(&text, ", \"g%d\": {}", i);
	buf_adds(&text, "}");
	expect(buf_str(&text), "error inv: cannot import more than 1000 groups");
	buf_finish(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_what_ansible_prints),
		cmocka_unit_test(lines_before_the_json_are_skipped),
		cmocka_unit_test(says_what_is_not_taken_over),
		cmocka_unit_test(refuses_what_is_no_list),
		cmocka_unit_test(is_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
