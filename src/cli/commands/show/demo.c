#include "config.h"

#include <unistd.h>

#include "cli/common/common.h"
#include "cli/demo/demo.h"

static int run_demo(struct cmd *c, struct err *e)
{
	bool script = cmd_option(c, &opt_script);
	struct demo demo;
	int rc;

	if (!script && (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)))
		return err_set(e, ERR_INPUT, "the demo needs a terminal");
	c->demo = &demo;
	rc = demo_start(&demo, script, e) ? -1 : c->ui->cockpit(c, e);
	c->demo = NULL;
	if (!demo_stop(&demo) && !rc)
		return err_set(e, ERR_FAIL, "the demo's server failed");
	return rc;
}

const struct cmd_row cmd_demo = {
	.name = "demo",
	.args = "",
	.help = "try the cockpit on 30 invented hosts",
	.description =
		"You are the operator mira, it is 07:12 after an eventful night, and two "
		"proposals of the agent wren wait for you. The hosts are directories in a "
		"private temporary directory, which is removed at the end. The demo does not "
		"use the network, your SSH keys or your settings.",
	.example = "opsdeck demo --theme light",
	.group = GROUP_START,
	.options = OPTIONS(&opt_read_only, &opt_theme, &opt_script, &opt_size),
	.run = run_demo,
};
