#include "config.h"

#include <grp.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/event/child.h"
#include "base/strs.h"
#include "cli/cmd.h"
#include "cli/console/out.h"
#include "cli/setup/accounts.h"

#define JOINED "OPSDECK_JOINED_GROUP"

/* True if the user joined the viewers' group after login, so this process lacks the group. */
static bool lacks_group(void)
{
	CLEANUP_FREE char *me = user_name(geteuid());
	const struct group *gr = geteuid() ? getgrnam(SETUP_VIEWERS) : NULL;

	for (char **member = gr ? gr->gr_mem : NULL; member && *member; member++)
		if (str_eq(*member, me))
			return !group_member(gr->gr_gid);
	return false;
}

/*
 * Re-execute opsdeck with the viewers' group, so that users need not log in again after `opsdeck
 * setup`. sg also changes the primary group, so a second sg restores that group. Returns only on
 * failure.
 */
static void join_group(const struct cmd *c, char *const *argv)
{
	CLEANUP_FREE char *sg = tool_find("sg");
	const struct group *own = getgrgid(getgid());
	CLEANUP(buf_finish) struct buf inner = {0}, outer = {0};

	if (!sg || !own || getenv(JOINED) || setenv(JOINED, "1", 1))
		return;
	buf_adds(&inner, "exec ");
	shell_quote(&inner, c->self);
	while (*++argv) {
		buf_addc(&inner, ' ');
		shell_quote(&inner, *argv);
	}
	buf_adds(&outer, "exec sg ");
	shell_quote(&outer, own->gr_name);
	buf_adds(&outer, " -c ");
	shell_quote(&outer, inner.data);
	execl(sg, "sg", SETUP_VIEWERS, "-c", outer.data, (char *)NULL);
}

static int run_command(struct cmd *c, char *const *argv, struct err *e)
{
	if (cmd_option(c, &opt_help) || (!c->row && c->arg_count)) {
		help_print(c);
		return 0;
	}
	if (cmd_option(c, &opt_version)) {
		printf("%s\n", PACKAGE_STRING);
		return 0;
	}
	c->self = self_path();
	if ((!c->row || c->row->needs_paths) && cmd_find_paths(c, e))
		return -1;
	if (cmd_option(c, &opt_verbose)) {
		if (!c->row)
			return err_set(e, ERR_INPUT,
				"--verbose needs a command, as in `opsdeck -v sweep`");
		out_note("debug: the store is in %s, and the server's socket is %s", c->paths.state,
			c->paths.socket ? c->paths.socket : "not used");
	}
	if (c->paths.system && lacks_group()) {
		join_group(c, argv);
		return err_set(e, ERR_REFUSED,
			"this session does not have access yet, because you are new in the "
			"group " SETUP_VIEWERS ": log in again");
	}
	return c->row ? c->row->run(c, e) : c->ui->cockpit(c, e);
}

int cmd_main(int argc, char **argv, const struct cmd_ui *ui)
{
	struct cmd c;
	struct err e = {0};
	int rc;

	setlocale(LC_CTYPE, "");
	rc = cmd_parse(&c, argc, argv, &e);
	c.ui = ui;
	if (!rc)
		rc = run_command(&c, argv, &e);
	cmd_finish(&c);
	if (rc < 0) {
		out_error("%s", e.msg);
		rc = err_exit_status(e.code);
	}
	if (fflush(stdout) || ferror(stdout))
		rc = rc ? rc : 1;
	return rc;
}
