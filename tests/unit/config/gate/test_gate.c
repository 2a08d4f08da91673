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
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/gate/gate.h"

static void each_item_has_its_entry(void **state)
{
	static char name[] = "t", command[] = "smartctl", each[] = "disks";
	static char params[] =
		"{\"disks\":[{\"name\":\"/dev/sda\",\"type\":\"sat\"},\"/dev/sd*\",\"/dev/sdb\"]}";
	struct check_command cmd = {.name = command, .each = each, .sudo = true};
	struct check c = {.name = name, .commands = &cmd, .command_count = 1};
	struct host h = {.name = name, .params = params};
	CLEANUP(strs_finish) struct strs entries = {0};
	struct err e = {0};

	(void)state;
	strs_split(&cmd.argv, "/usr/sbin/smartctl -d {each.type|auto} {each}", ' ');
	assert_int_equal(gate_check_entries(&entries, &c, &h, false, &e), 0);
	assert_int_equal(entries.n, 0);
	assert_int_equal(gate_check_entries(&entries, &c, &h, true, &e), -1);
	assert_non_null(strstr(e.msg, "is passed to a root command"));
	assert_int_equal(entries.n, 2);
	assert_string_equal(entries.v[0], "run root 0 / /usr/sbin/smartctl -d sat /dev/sda");
	assert_string_equal(entries.v[1], "run root 0 / /usr/sbin/smartctl -d auto /dev/sdb");
	strs_finish(&cmd.argv);
}

static int read_fleet(void *arg, const char *path, struct buf *out, struct err *e)
{
	(void)arg;
	if (!str_eq(path, "fleet.yml"))
		return err_set(e, ERR_MISSING, "no such file");
	buf_adds(out, "estate: e\nhosts: {web1: {address: a}}\n");
	return 0;
}

static int list_nothing(void *arg, const char *path, struct strs *names, struct err *e)
{
	(void)arg, (void)path, (void)names, (void)e;
	return 0;
}

/* Put a path in the place of each param, so that every command is listed. */
static void fill_params(struct check_command *cmd)
{
	str_set(&cmd->each, NULL);
	for (size_t i = 0; i < cmd->argv.n; i++) {
		char *word = cmd->argv.v[i], *begin = strchr(word, '{'), *end = strrchr(word, '}');

		if (!begin || !end)
			continue;
		cmd->argv.v[i] =
			xasprintf("%.*s/etc/backup/key1%s", (int)(begin - word), word, end + 1);
		free(word);
	}
}

static struct estate *load_with_all_checks(void)
{
	const char *src = getenv("OPSDECK_SRCDIR");
	const struct estate_source source = {read_fleet, list_nothing, .datadir = src ? src : "."};
	struct estate *in = NULL;
	struct err e;

	if (estate_load(&in, &source, NULL, &e))
		fail_msg("%s", e.msg);
	for (size_t i = 0; i < in->catalogue->check_count; i++) {
		struct check *c = &in->catalogue->checks[i];

		c->everywhere = true;
		for (size_t k = 0; k < c->command_count; k++)
			fill_params(&c->commands[k]);
	}
	return in;
}

/* A proposal that turns a check on contains the list, and would be refused for a secret. */
static void no_shipped_entry_looks_like_a_secret(void **state)
{
	CLEANUP(estate_freep) struct estate *in = load_with_all_checks();
	CLEANUP_FREE char *list = NULL;
	struct err e;

	(void)state;
	list = gate_list(in->catalogue, in->fleet->hosts, true);
	assert_non_null(strstr(list, "restic"));
	assert_null(strstr(list, "a param is missing"));
	if (secret_scan("list-root", list, strlen(list), &e))
		fail_msg("%s", e.msg);
}

static void turning_checks_off_changes_only_the_list_for_root(void **state)
{
	CLEANUP(estate_freep) struct estate *in = load_with_all_checks();
	struct host *h = in->fleet->hosts;
	CLEANUP_FREE char *before = gate_list(in->catalogue, h, false), *after = NULL, *root = NULL;

	(void)state;
	strs_add(&h->without, "load");
	strs_add(&h->without, "restic");
	after = gate_list(in->catalogue, h, false);
	root = gate_list(in->catalogue, h, true);
	assert_string_equal(before, after);
	assert_null(strstr(root, "# restic\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_item_has_its_entry),
		cmocka_unit_test(no_shipped_entry_looks_like_a_secret),
		cmocka_unit_test(turning_checks_off_changes_only_the_list_for_root),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
