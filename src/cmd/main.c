#include "config.h"

#include <locale.h>
#include <stdio.h>

#include "base/event/child.h"
#include "client/client.h"
#include "cmd/cmd.h"
#include "console/out.h"

static int run(struct cmd *c, struct err *e)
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
	if ((!c->row || c->row->needs_paths) && cmd_place(c, e))
		return -1;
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
		rc = run(&c, &e);
	cmd_finish(&c);
	if (rc < 0) {
		out_error("%s", e.msg);
		rc = err_exit_status(e.code);
	}
	if (fflush(stdout) || ferror(stdout))
		rc = rc ? rc : 1;
	return rc;
}
