#include "config.h"

#include "estate/sudo/install.h"

#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "estate/runner/runner.h"
#include "estate/sudo/sudoers.h"

static const char functions[] =
#include "estate/sudo/install.sh.inc"
	;

static void define_put(struct buf *out)
{
	shell_assign(out, "file", SUDOERS_FILE);
	shell_assign(out, "stamp", SUDO_STAMP);
	shell_assign(out, "refused", SUDO_REFUSED);
	buf_adds(out, functions);
}

void sudo_rule_id(struct buf *out, const char *line)
{
	const char *rule = line + strcspn(line, " ");
	char hex[SHA256_HEX];

	sha256_hex(hex, rule, strlen(rule));
	buf_addf(out, "%.12s", hex);
}

static void write_stamp(struct buf *out, const struct buf *text, const struct strs *lines)
{
	char hex[SHA256_HEX];

	sha256_hex(hex, buf_str(text), text->len);
	buf_addf(out, "%s\n", hex);
	for (size_t i = 0; i < lines->n; i++) {
		buf_addf(out, "%.*s:", (int)strcspn(lines->v[i], " "), lines->v[i]);
		sudo_rule_id(out, lines->v[i]);
		buf_addc(out, '\n');
	}
}

static int call_put(struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0}, stamp = {0};
	CLEANUP(strs_finish) struct strs lines = {0}, argv = {0};

	if (sudoers_render(&text, c, h, e) || sudo_lines_for_host(&lines, c, h, e))
		return -1;
	write_stamp(&stamp, &text, &lines);
	strs_add(&argv, "put");
	strs_add(&argv, buf_str(&text));
	strs_add(&argv, buf_str(&stamp));
	for (int i = 0; i < IDENTITY_COUNT; i++)
		strs_add(&argv, h->user[i]);
	shell_quote_argv(out, &argv);
	return 0;
}

static bool gets_runner(const struct host *h)
{
	return host_has_runner(h) && !host_is_own_account(h);
}

static bool calls_helper(const struct check *c)
{
	for (size_t i = 0; i < c->command_count; i++) {
		const struct strs *argv = &c->commands[i].argv;

		if (argv->n && str_starts(argv->v[0], HELPER_PREFIX))
			return true;
	}
	return c->logs && calls_helper(c->logs);
}

static bool gets_helpers(const struct catalogue *c, const struct host *h)
{
	/* Where there is a runner, a check that is turned on later finds its helper in place. */
	if (gets_runner(h))
		return true;
	if (h->sudo == SUDO_NONE && !str_eq(h->user[IDENTITY_READ], "root"))
		return false;
	for (size_t i = 0; i < c->check_count; i++)
		if (calls_helper(&c->checks[i]) && check_applies(&c->checks[i], h))
			return true;
	return false;
}

bool sudoers_installs(const struct catalogue *c, const struct host *h)
{
	return host_uses_sudo(h) || gets_helpers(c, h);
}

/* The runner comes first: no sudoers line may name a file that is missing. */
static int call_all(struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	if (gets_runner(h))
		runner_installer_call(out, h);
	if (gets_helpers(c, h))
		runner_installer_call_helpers(out);
	return host_uses_sudo(h) ? call_put(out, c, h, e) : 0;
}

int sudoers_installer(
	struct buf *out, const struct catalogue *c, const struct host *h, struct err *e)
{
	buf_adds(out, "(\n");
	define_put(out);
	if (gets_helpers(c, h))
		runner_installer_define(out, c);
	if (call_all(out, c, h, e))
		return -1;
	buf_adds(out, "\n) </dev/null\n");
	return 0;
}

int sudoers_installer_all(
	struct buf *out, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	CLEANUP(buf_finish) struct buf names = {0};

	buf_adds(out, "#!/bin/sh\n"
		      "# Puts opsdeck's sudoers file and runner in place. Read it, then run it as "
		      "root on each host:\n"
		      "#   sh SCRIPT HOST      checks the file with visudo and installs it\n"
		      "#   sh SCRIPT           lists the hosts it knows\n");
	define_put(out);
	runner_installer_define(out, c);
	buf_adds(out, "\ncase ${1-} in\n");
	for (size_t i = 0; i < f->host_count; i++) {
		const struct host *h = &f->hosts[i];

		if (!sudoers_installs(c, h))
			continue;
		buf_addf(&names, " %s", h->name);
		buf_addf(out, "%s)\n\t", h->name);
		if (call_all(out, c, h, e))
			return -1;
		buf_adds(out, "\n\t;;\n");
	}
	buf_addf(out,
		"\"\") echo \"hosts:%s\" ;;\n"
		"*) echo \"opsdeck: no host $1 here\" >&2; exit 2 ;;\n"
		"esac\n",
		buf_str(&names));
	return 0;
}

void sudoers_installed_test(struct buf *out, const char *rendered)
{
	char hex[SHA256_HEX];

	sha256_hex(hex, rendered, strlen(rendered));
	buf_addf(out, "{ grep -qs '^%s$' " SUDO_STAMP " && ! grep -qs . " SUDO_REFUSED "*; }", hex);
}
