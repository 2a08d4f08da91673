#include "config.h"

#include <unistd.h>

#include "cmd/cmd.h"
#include "cmd/out.h"
#include "demo/demo.h"

static int run_demo(struct cmd *c, struct err *e)
{
	const char *const *o = c->option;
	bool script = o[OPTION_SCRIPT];
	struct demo demo;
	int rc;

	if (o[OPTION_REPO] || o[OPTION_STATE] || o[OPTION_SOCKET] || o[OPTION_CONFIG])
		return err_set(e, ERR_INPUT,
			"the demo has its own estate: leave out --repo, --state, --socket and "
			"--config");
	if (!script && (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)))
		return err_set(e, ERR_INPUT, "the demo needs a terminal");
	if (!script)
		out_printf("Playing the last two weeks of 30 invented hosts ...\n");
	c->demo = &demo;
	rc = demo_start(&demo, script, e) ? -1 : c->cockpit(c, e);
	c->demo = NULL;
	if (!demo_stop(&demo) && !rc)
		return err_set(e, ERR_FAIL, "the demo's server failed");
	return rc;
}

const struct cmd_row cmd_demo = {
	.name = "demo",
	.args = "",
	.help = "try the cockpit on 30 invented hosts",
	.group = GROUP_LOOK,
	.options = OPT(THEME) | OPT(SCRIPT) | OPT(SIZE),
	.run = run_demo,
};
