#include "config.h"

#include "cli/check/table.h"

#include <stdio.h>

#include "base/file.h"
#include "base/strs.h"
#include "cli/commands/check/check.h"
#include "cli/common/common.h"

static int run_check_table(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *dir = check_dir_shipped(c), *above = path_dir(dir);
	CLEANUP_FREE char *lab = path_join(above, "tests/lab/tools");
	const struct strs names = {.v = c->args, .n = (size_t)c->arg_count};

	return check_table(stdout, &names, dir, lab, e);
}

const struct cmd_row cmd_check_table = {
	.name = "check table",
	.args = "[NAME...]",
	.help = "list checks as a Markdown table",
	.description = "It lists the shipped catalogue, or the checks in --dir.",
	.example = "opsdeck check table --dir checks",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_dir),
	.run = run_check_table,
};
