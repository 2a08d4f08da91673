#include "config.h"

#include "config/gate/gate.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/check/argv.h"
#include "config/runner/files.h"

static const char find_gate[] =
#include "host/find_gate.sh.inc"
	;

/* The checksum of the scripts that are installed on hosts. Makefile.am computes it. */
static const char scripts_checksum[] =
#include "host/checksum.inc"
	;

char *gate_program_version(void)
{
	return xasprintf(PACKAGE_VERSION " %s", scripts_checksum);
}

char *gate_script(enum identity id)
{
	return xasprintf("lib=" RUNNER_DIR " role=%s has_shell='" GATE_HAS_SHELL "'\n%s",
		identity_name(id), find_gate);
}

char *gate_entry(const struct check_command *cmd, const struct strs *argv)
{
	struct buf out = {0};

	buf_addf(&out, "%s %s %lld ",
		cmd->read == READ_WATCH || cmd->input.n ? "run_with_input" : "run",
		cmd->sudo ? "root" : "check", (long long)(cmd->timeout_ms + 999) / 1000);
	shell_quote(&out, cmd->present ? cmd->present : "/");
	if (cmd->script) {
		bool is_perl = str_starts(cmd->script, "#!/usr/bin/perl\n");

		buf_adds(&out, is_perl ? " /usr/bin/perl -e " : " /bin/sh -c ");
		shell_quote(&out, cmd->script);
		buf_addf(&out, " %s", is_perl ? "--" : cmd->name);
	}
	buf_addc(&out, ' ');
	shell_quote_argv(&out, argv);
	return buf_take(&out);
}

char *gate_watch_entry(
	const struct check_command *cmd, const struct host *h, const struct strs *paths)
{
	CLEANUP_FREE char *script = host_has_runner(h) ? NULL : runner_watch_alone();
	CLEANUP(strs_finish) struct strs runner = {0};
	struct check_command call = *cmd;

	call.script = script;
	call.sudo = !script;
	strs_split(&runner, RUNNER " look", ' ');
	return gate_entry(&call, script ? paths : &runner);
}

void gate_watch_paths(struct strs *out, const struct check *c, const struct host *h)
{
	for (size_t i = 0; i < h->watch.n; i++)
		if (!c->watch_only || !fnmatch(c->watch_only, h->watch.v[i], 0))
			strs_add(out, h->watch.v[i]);
}

static int add_entries(
	struct strs *out, const struct check_command *cmd, const struct host *h, struct err *e)
{
	CLEANUP(strs_finish) struct strs items = {0};
	int rc = 0;

	if (cmd->each && check_command_items(&items, cmd, h, e))
		return -1;
	for (size_t i = 0; i < (cmd->each ? items.n : 1); i++) {
		CLEANUP(strs_finish) struct strs argv = {0};

		if (check_command_argv(&argv, cmd, h, cmd->each ? items.v[i] : NULL, e))
			rc = -1;
		else
			strs_take(out, gate_entry(cmd, &argv));
	}
	return rc;
}

int gate_check_entries(
	struct strs *out, const struct check *c, const struct host *h, bool as_root, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];
		CLEANUP(strs_finish) struct strs paths = {0};

		if (cmd->read != READ_WATCH) {
			if (!cmd->on_bastion && cmd->sudo == as_root && add_entries(out, cmd, h, e))
				rc = err_prefix(e, "check %s", c->name);
		} else if (host_has_runner(h) == as_root && !host_is_own_account(h)) {
			gate_watch_paths(&paths, c, h);
			strs_take(out, gate_watch_entry(cmd, h, &paths));
		}
	}
	return rc;
}

static void define_entry(struct buf *out, const char *entry)
{
	char name[SHA256_HEX];

	sha256_hex(name, entry, strlen(entry));
	buf_addf(out, "entry_%s() {\n\t%s\n}\n", name, entry);
}

/* True if the check belongs in the host's list of allowed commands. An on-demand server lists only
 * root commands for its own machine. The check for watched files is always listed, because a
 * proposal can enable that check. */
static bool is_listed(const struct check *c, const struct host *h, bool as_root)
{
	struct host listed = *h;

	/* Turning a check off withdraws its root commands. The others are not worth an enrolment.
	 */
	if (!as_root)
		listed.without = (struct strs){0};
	return !c->on_bastion && (as_root || !host_is_own_account(h)) &&
	       (check_applies(c, &listed) || str_eq(c->name, WATCH_CHECK));
}

char *gate_list(const struct catalogue *all, const struct host *h, bool as_root)
{
	struct buf out = {0};

	/* With the checksum, an upgrade that changes a script makes the installed list outdated. */
	buf_addf(&out, "# The commands that the read key can have run %s (scripts %s).\n",
		as_root ? "as root" : "without rights", scripts_checksum);
	if (!as_root)
		define_entry(&out, GATE_TEST_ENTRY);
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		CLEANUP(strs_finish) struct strs entries = {0};
		struct err e;

		if (!is_listed(c, h, as_root))
			continue;
		if (gate_check_entries(&entries, c, h, as_root, &e))
			buf_addf(&out, "\n# %s (a param is missing or invalid)\n", c->name);
		else if (entries.n)
			buf_addf(&out, "\n# %s\n", c->name);
		for (size_t i = 0; i < entries.n; i++)
			define_entry(&out, entries.v[i]);
	}
	return buf_take(&out);
}

static bool is_sum_of_list(
	const char *sum, const struct catalogue *c, const struct host *h, bool as_root)
{
	CLEANUP_FREE char *list = gate_list(c, h, as_root);
	char wanted[SHA256_HEX];

	sha256_hex(wanted, list, strlen(list));
	return !strncmp(sum, wanted, GATE_SUM_DIGITS);
}

bool gate_is_current(const char *sums, const struct catalogue *c, const struct host *h)
{
	/* On the bastion, only root commands need an allow-list, so compare only that list. */
	return (h->transport == TRANSPORT_LOCAL || is_sum_of_list(sums, c, h, false)) &&
	       is_sum_of_list(sums + GATE_SUM_DIGITS, c, h, true);
}
